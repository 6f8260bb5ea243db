package io.davit.operator.runtime.reconcile.queue;

import static io.davit.operator.runtime.reconcile.TestObjects.resource;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.metrics.ReconcileOutcome;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.status.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceStateTest {

    private static final Key KEY = new Key("shop", "a");

    private final ResourceStates states = new ResourceStates();

    @Test
    void hotLoopWaitsForTheNextSecond() {
        ResourceState state = states.getOrCreate(KEY);

        for (Instant start : List.of(Instant.EPOCH, Instant.EPOCH.plusSeconds(1))) {
            for (int i = 0; i < 20; i++) {
                assertThat(state.checkRateLimit(start.plusMillis(i))).isEmpty();
            }
            assertThat(state.checkRateLimit(start.plusMillis(999))).contains(start.plusSeconds(1));
        }
    }

    @Test
    void resetKeepsOnlyTheFirstReasonAndAnyTriggerOfAQueuedReconciliation() {
        states.getOrCreate(KEY).markWatched();
        states.record(KEY, each -> each.recordEnqueue("first", false));
        states.record(KEY, each -> each.recordEnqueue("second", true));
        states.record(KEY, each -> each.recordEnqueue("third", false));

        states.forget(KEY);

        ResourceState state = states.getOrCreate(KEY);
        assertThat(state.wasWatched()).isFalse();
        assertThat(state.consumeEnqueueReason()).contains("first");
        assertThat(state.consumeTrigger()).isTrue();
        assertThat(state.consumeTrigger()).isFalse();

        states.forget(KEY);
        assertThat(states.entries()).isEmpty();
    }

    @Test
    void onlyTheStateOfAReconciledResourceExpires() {
        states.getOrCreate(KEY).bindToUid("1");
        states.record(new Key("shop", "queued"), each -> each.recordEnqueue("added", false));

        assertThat(states.expireAll()).containsExactly(KEY);
    }

    @ParameterizedTest
    @CsvSource({
        "STALLED FAILED, backoff, ERROR",
        "WAITING STALLED, never, TERMINAL_ERROR",
        "WAITING, backoff, REQUEUE",
        "WAITING, delay, REQUEUE_AFTER",
        "WAITING, never, SUCCESS"
    })
    void outcomeInTheMetricsIsThatOfTheWorstProblem(String severities, String requeue, ReconcileOutcome expected) {
        Report report = Report.of(
                        switch (requeue) {
                            case "backoff" -> Requeue.WITH_BACKOFF;
                            case "delay" -> Requeue.IMMEDIATELY;
                            default -> Requeue.NEVER;
                        })
                .withProblems(Stream.of(severities.split(" ", -1))
                        .map(each -> new Problem(null, Problem.Severity.valueOf(each), "Reason", "message"))
                        .toList());

        assertThat(new ReconcileResult.Completed(resource(), Map.of(), report, false).outcome())
                .isEqualTo(expected);
    }
}
