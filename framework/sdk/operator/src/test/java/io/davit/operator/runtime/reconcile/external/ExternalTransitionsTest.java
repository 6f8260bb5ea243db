package io.davit.operator.runtime.reconcile.external;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.CallStates;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.reconcile.call.CallFailure;
import io.davit.operator.runtime.reconcile.call.CallLimiter.Priority;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.workqueue.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExternalTransitionsTest {
    @Operator
    interface Methods {
        @External(keep = true)
        void plain(Item item);

        @External(keep = true, awaited = false)
        void optional(Item item);

        @External(keep = true)
        String slow(Item item, Progress<String> progress);

        @Cleanup
        void close(Item item);

        @External(keep = true, endless = true)
        String endless(Item item, Progress<String> progress);
    }

    private static final ExternalPhase.Inputs BEFORE = new ExternalPhase.Inputs(1, 1L);
    private static final Instant A_MINUTE_AGO = Instant.EPOCH.minusSeconds(60);
    private static final Duration BACKOFF = Duration.ofSeconds(1);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method | phase     | call        | edited | command   | result      | reported | requeue after
        plain    | Initial   | None        | false  | START     | InProgress  | false    |
        plain    | Initial   | Stopping    | false  | NONE      | InProgress  | true     |
        plain    | Succeeded | None        | false  | NONE      | Value       | false    | PT1M
        plain    | Succeeded | None        | true   | START     | InProgress  | false    |
        plain    | First     | Running     | false  | NONE      | InProgress  | true     |
        optional | First     | Running     | false  | NONE      | InProgress  | false    |
        plain    | First     | Returned    | false  | NONE      | Value       | false    | PT10M
        plain    | First     | Scheduled   | false  | NONE      | Value       | false    | PT2M
        plain    | First     | Returned    | true   | START     | InProgress  | false    |
        slow     | First     | Returned    | true   | NONE      | Value       | true     | PT0.1S
        optional | First     | ERROR       | false  | NONE      | Unavailable | true     | PT1S
        plain    | First     | STALLED     | false  | NONE      | Unavailable | true     |
        plain    | Resync    | Running     | false  | NONE      | Value       | false    |
        plain    | Resync    | Running     | true   | NONE      | InProgress  | true     |
        plain    | Resync    | TimingOut   | false  | NONE      | Unavailable | true     | PT1S
        plain    | Resync    | Interrupted | false  | START     | InProgress  | false    |
        plain    | Retry     | Running     | false  | NONE      | Unavailable | true     |
        slow     | Retry     | Running     | false  | NONE      | InProgress  | true     |
        endless  | First     | Returned    | false  | NONE      | Value       | false    | PT9M
        endless  | First     | Reported    | false  | NONE      | Value       | false    |
        endless  | First     | Reported    | true   | INTERRUPT | InProgress  | true     |
        """)
    void decides(
            String method,
            String phase,
            String call,
            boolean edited,
            ExternalTransitions.Command command,
            String result,
            boolean reported,
            @Nullable Duration requeue) {
        var next =
                transitions(method).next(phase(phase), facts(edited ? new ExternalPhase.Inputs(2, 2L) : BEFORE, call));

        assertThat(next.command()).isEqualTo(command);
        assertThat(next.outcome().result().getClass().getSimpleName()).isEqualTo(result);
        assertThat(next.outcome().report().hasProblems()).isEqualTo(reported);
        assertThat(next.outcome().report().requeue().dueAt(Instant.EPOCH, BACKOFF))
                .isEqualTo(requeue == null ? null : Instant.EPOCH.plus(requeue));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method | phase     | call     | command
        plain    | Succeeded | None     | START
        plain    | First     | Returned | START
        slow     | Succeeded | None     | START
        close    | Succeeded | None     | NONE
        """)
    void triggerRepeatsACallButNoCleanupThatHasSucceeded(
            String method, String phase, String call, ExternalTransitions.Command command) {
        ExternalTransitions transitions = transitions(method);

        assertThat(transitions
                        .next(transitions.trigger(phase(phase)), facts(BEFORE, call))
                        .command())
                .isEqualTo(command);
    }

    @ParameterizedTest
    @CsvSource({"plain, Running, true", "slow, Reported, false", "endless, Running, false"})
    void firstCallAfterARestartKeepsTheResourceReadyUntilItReportsProgress(String method, String call, boolean first) {
        assertThat(transitions(method)
                        .next(phase("First"), facts(BEFORE, call))
                        .outcome()
                        .result())
                .isInstanceOfSatisfying(
                        StepResult.InProgress.class,
                        result -> assertThat(result.first()).isEqualTo(first));
    }

    @ParameterizedTest
    @CsvSource({"ERROR, 1", "STALLED, 0"})
    void countsOnlyFailuresThatAreRetried(String failure, int retries) {
        assertThat(transitions("plain")
                        .next(phase("First"), facts(BEFORE, failure))
                        .outcome()
                        .report()
                        .callRetryCount())
                .isEqualTo(retries);
    }

    @ParameterizedTest
    @CsvSource({"plain, ERROR, false", "plain, TIMEOUT, true", "slow, ERROR, true"})
    void reconciliationWaitsNeitherForBackgroundWorkNorAfterATimeout(String method, Failure.Type last, boolean slow) {
        assertThat(transitions(method).expectsSlowCall(new ExternalPhase.Idle(failed(last), false)))
                .isEqualTo(slow);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # phase   | edited | was ready | priority | result      | reported
        Initial   | false  | false     | CHANGE   | InProgress  | true
        Initial   | false  | true      | RESYNC   | InProgress  | true
        Succeeded | false  | true      | RESYNC   | Value       | false
        Succeeded | true   | true      | CHANGE   | InProgress  | true
        Retry     | false  | false     | RESYNC   | Unavailable | true
        Retry     | true   | false     | CHANGE   | InProgress  | true
        """)
    void callThatWaitsForASlotKeepsTheLastOutcomeAndSetsNoTimer(
            String phase, boolean edited, boolean wasReady, Priority priority, String result, boolean reported) {
        ExternalPhase.Inputs inputs = edited ? new ExternalPhase.Inputs(2, 2L) : BEFORE;

        var outcome = transitions("plain").postponed(phase(phase), facts(inputs, "None"));

        assertThat(transitions("plain").priority(phase(phase), inputs, wasReady))
                .isEqualTo(priority);
        assertThat(outcome.result().getClass().getSimpleName()).isEqualTo(result);
        assertThat(outcome.report().hasProblems()).isEqualTo(reported);
        assertThat(outcome.report().requeue().dueAt(Instant.EPOCH, BACKOFF)).isNull();
    }

    @Test
    void resyncsOfCallsThatEndTogetherAreSpreadOverTheInterval() {
        List<Instant> times = dueTimes("Returned");

        assertThat(times).allSatisfy(time -> assertThat(time.getEpochSecond()).isBetween(60L, 600L));
        assertThat(times.stream().collect(groupingBy(time -> time.getEpochSecond() / 60, counting())))
                .allSatisfy((minute, count) -> assertThat(count).isLessThan(270));
    }

    @Test
    void retriesOfCallsThatFailTogetherAreSpreadOverHalfTheBackoff() {
        List<Instant> times = dueTimes("ERROR");

        assertThat(times).allSatisfy(time -> assertThat(time.toEpochMilli()).isBetween(500L, 1000L));
        assertThat(times.stream().collect(groupingBy(time -> time.toEpochMilli() / 100, counting())))
                .allSatisfy((tenth, count) -> assertThat(count).isLessThan(460));
    }

    @ParameterizedTest
    @CsvSource({"0, 600", "-100, 500", "-1900, 500", "60, 60"})
    void resyncsKeepTheirRhythmIfACallIsLateOrEarly(int scheduled, int next) {
        Instant time = Instant.ofEpochSecond(scheduled);
        var call = new ExternalPhase.Calling(
                BEFORE, Instant.EPOCH, new ExternalPhase.Succeeded(BEFORE, time, time), false);

        assertThat(dueTime(call, "Returned", new Spread(0.5))).isEqualTo(Instant.ofEpochSecond(next));
    }

    private static List<Instant> dueTimes(String end) {
        return IntStream.range(0, 2000)
                .mapToObj(number -> dueTime(phase("First"), end, Spread.of(new Key("shop", "n" + number), "plain")))
                .toList();
    }

    private static Instant dueTime(ExternalPhase phase, String end, Spread spread) {
        var facts = new ExternalTransitions.Facts(
                BEFORE, CallStates.named(end), new StepResult.Value("value", Permit.DELETE), spread, Instant.EPOCH);
        return Objects.requireNonNull(transitions("plain")
                .next(phase, facts)
                .outcome()
                .report()
                .requeue()
                .time());
    }

    private static ExternalTransitions transitions(String method) {
        return new ExternalTransitions(
                OperatorPlan.of(Methods.class).step(method), method, new Backoff<>(BACKOFF, BACKOFF, 1));
    }

    private static ExternalTransitions.Facts facts(ExternalPhase.Inputs inputs, String call) {
        return new ExternalTransitions.Facts(
                inputs,
                CallStates.named(call),
                new StepResult.Value("value", Permit.DELETE),
                Spread.NONE,
                Instant.EPOCH);
    }

    private static ExternalPhase.Failed failed(Failure.Type type) {
        Problem problem = new Problem(null, Severity.FAILED, "Thrown", "");
        return new ExternalPhase.Failed(BEFORE, new CallFailure(type, problem, 1, Instant.EPOCH), Instant.EPOCH);
    }

    private static ExternalPhase phase(String name) {
        var succeeded = new ExternalPhase.Succeeded(BEFORE, Instant.ofEpochSecond(60), Instant.ofEpochSecond(60));
        return switch (name) {
            case "Succeeded" -> new ExternalPhase.Idle(succeeded, false);
            case "First" -> new ExternalPhase.Calling(BEFORE, A_MINUTE_AGO, new ExternalPhase.NoOutcome(), false);
            case "Retry" -> new ExternalPhase.Calling(BEFORE, Instant.EPOCH, failed(Failure.Type.ERROR), false);
            case "Resync" -> new ExternalPhase.Calling(BEFORE, Instant.EPOCH, succeeded, false);
            default -> ExternalPhase.INITIAL;
        };
    }
}
