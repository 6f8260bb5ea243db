package io.davit.operator.runtime.reconcile.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "Operate the members" in {@code rolling-upgrades.md}. */
class DeferralsTest {

    private static final TestMembers MEMBERS = TestMembers.of("ready, ready, ready, ready, ready");
    private static final Instant ADVICE_DUE = Instant.EPOCH.plus(Duration.ofMinutes(15));

    private final Deferrals deferrals = new Deferrals();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        RESTART | 1 | a-0 waits to restart: a-0 lags
        JOIN    | 2 | a-0, a-1 wait to join: a-0 lags
        REMOVE  | 3 | a-0, a-1, a-2 wait to be removed: a-0 lags
        REPLACE | 5 | a-0, a-1, a-2 and 2 more wait to be replaced: a-0 lags
        ADMIT   | 1 | a-0 waits to be created: a-0 lags
        """)
    void membersThatWaitForTheSameCauseShareOneProblem(Offer.Type type, int count, String expected) {
        IntStream.range(0, count).forEach(ordinal -> defer(type, ordinal, "a-" + ordinal + " lags"));

        assertThat(report(Instant.EPOCH).problems())
                .containsExactly(new Problem("guard", Severity.WAITING, "Degraded", expected));
        assertThat(deferrals.offers()).hasSize(count);
    }

    @ParameterizedTest
    @CsvSource({"RESTART, an outage", "JOIN, without having joined"})
    void mentionsTheBypassAndItsRiskOnceAfterFifteenMinutes(Offer.Type type, String risk) {
        defer(type, 0, "it lags");
        defer(type, 1, "it leads");

        Report early = report(ADVICE_DUE.minusSeconds(1));
        assertThat(early.problems())
                .hasSize(2)
                .noneMatch(problem -> problem.message().contains("bypass"));
        assertThat(early.requeue()).isEqualTo(Requeue.at(ADVICE_DUE));
        assertThat(report(ADVICE_DUE).problems())
                .map(Problem::message)
                .satisfiesExactly(
                        first -> assertThat(first).contains("it lags", "annotate davit.io/bypass-guard=a-0", risk),
                        second -> assertThat(second).endsWith("it leads"));
    }

    @Test
    void reportsNothingOnceAnotherMemberHasTakenAStep() {
        defer(Offer.Type.RESTART, 0, "it leads");
        deferrals.clear();

        assertThat(report(ADVICE_DUE)).isEqualTo(Report.EMPTY);
    }

    private void defer(Offer.Type type, int ordinal, String cause) {
        deferrals.add(
                new Offer(type, MEMBERS.get(ordinal), false),
                List.of(new Problem("guard", Severity.WAITING, "Degraded", cause)));
    }

    private Report report(Instant now) {
        return deferrals.report(Instant.EPOCH, now, RequestCommands.startingWith("annotate"));
    }
}
