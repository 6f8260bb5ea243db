package io.davit.test;

import java.time.Duration;
import java.util.List;

/**
 * Decides when a wait in a {@link FaultRun} advances the clock, and when it times out. Only the time in which the
 * operators are idle counts toward the timeout, because the time in which they work depends on the machine.
 */
final class WaitBudget {

    /** How long busy operators may go without progress, unless the timeout is longer. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

    /** The steps start over when one leads to progress. The long ones make operators resync what they have missed. */
    private static final List<Duration> CLOCK_STEPS =
            List.of(Duration.ofSeconds(10), Duration.ofMinutes(1), Duration.ofMinutes(11), Duration.ofHours(1));

    private static final int IDLE_CHECKS_PER_CLOCK_STEP = 3;

    /** The most that one check adds to the idle time. A longer interval means that the JVM did not get to run. */
    private static final Duration MAX_CHECK_INTERVAL = Duration.ofMillis(250);

    sealed interface Decision {}

    record Wait() implements Decision {}

    record AdvanceClock(Duration by) implements Decision {}

    record TimeOut() implements Decision {}

    private final Duration timeout;
    private final boolean advancesClock;
    private Duration lastCheck = Duration.ZERO;
    private Duration idleTime = Duration.ZERO;
    private Duration stalledTime = Duration.ZERO;
    private long lastProgress;
    private int idleChecks;
    private int nextStep;

    WaitBudget(Duration timeout, boolean advancesClock) {
        this.timeout = timeout;
        this.advancesClock = advancesClock;
    }

    /** @param progress a count that grows while the operators do new work, and stops growing in an endless loop */
    Decision next(Duration elapsed, boolean idle, long progress) {
        Duration interval = elapsed.minus(lastCheck);
        lastCheck = elapsed;
        if (progress != lastProgress) {
            lastProgress = progress;
            stalledTime = Duration.ZERO;
            // Every long step causes a resync, which is no reason to wait longer.
            if (nextStep == 1 || nextStep == 2) {
                idleTime = Duration.ZERO;
            }
            nextStep = 0;
        } else if (idle) {
            idleTime = idleTime.plus(interval.compareTo(MAX_CHECK_INTERVAL) < 0 ? interval : MAX_CHECK_INTERVAL);
        } else {
            stalledTime = stalledTime.plus(interval);
        }
        idleChecks += idle ? 1 : 0;
        if (advancesClock && idleChecks >= IDLE_CHECKS_PER_CLOCK_STEP && nextStep < CLOCK_STEPS.size()) {
            idleChecks = 0;
            return new AdvanceClock(CLOCK_STEPS.get(nextStep++));
        }
        boolean stalled = stalledTime.compareTo(STALL_TIMEOUT) > 0 && stalledTime.compareTo(timeout) > 0;
        return stalled || idleTime.compareTo(timeout) > 0 ? new TimeOut() : new Wait();
    }
}
