package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

class WaitBudgetTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final List<Long> clockStepSeconds = new ArrayList<>();

    /** Checks ten times per simulated second. */
    private long secondsUntilTimeout(boolean advancesClock, boolean idle, ToLongFunction<Duration> progress) {
        WaitBudget budget = new WaitBudget(TIMEOUT, advancesClock);
        for (Duration time = Duration.ZERO; time.toHours() == 0; time = time.plusMillis(100)) {
            WaitBudget.Decision decision = budget.next(time, idle, progress.applyAsLong(time));
            if (decision instanceof WaitBudget.AdvanceClock(Duration by)) {
                clockStepSeconds.add(by.toSeconds());
            } else if (decision instanceof WaitBudget.TimeOut) {
                return time.toSeconds();
            }
        }
        throw new AssertionError("the wait never ends");
    }

    @Test
    void waitsForTheTimeoutAfterTheLastClockStep() {
        assertThat(secondsUntilTimeout(true, true, time -> 0)).isEqualTo(10);
        assertThat(clockStepSeconds).containsExactly(10L, 60L, 660L, 3600L);
    }

    @Test
    void repeatsTheShortestStepWhileAProcedureAdvances() {
        secondsUntilTimeout(true, true, time -> Math.min(clockStepSeconds.size(), 90));

        assertThat(clockStepSeconds.subList(0, 90)).containsOnly(10L);
        assertThat(clockStepSeconds).endsWith(3600L);
    }

    @Test
    void followsAProcedureWithLongWaits() {
        secondsUntilTimeout(true, true, time -> Math.min(simulatedSeconds() / 60, 90));

        assertThat(simulatedSeconds()).isGreaterThan(90 * 60);
    }

    private long simulatedSeconds() {
        return clockStepSeconds.stream().mapToLong(Long::longValue).sum();
    }

    @Test
    void waitsForSlowOperatorsUntilTheyStall() {
        assertThat(secondsUntilTimeout(true, false, time -> Math.min(time.toSeconds() / 30, 10)))
                .isEqualTo(300 + 60);
        assertThat(clockStepSeconds).isEmpty();
    }

    @Test
    void leavesTheClockAloneWithoutAFault() {
        assertThat(secondsUntilTimeout(false, true, time -> 0)).isEqualTo(10);
        assertThat(clockStepSeconds).isEmpty();
    }

    @Test
    void doesNotCountAPauseOfTheJvm() {
        assertThat(new WaitBudget(TIMEOUT, false).next(Duration.ofSeconds(30), true, 0))
                .isEqualTo(new WaitBudget.Wait());
    }
}
