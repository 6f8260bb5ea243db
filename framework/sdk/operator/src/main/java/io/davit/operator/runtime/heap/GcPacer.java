package io.davit.operator.runtime.heap;

import java.time.Duration;

/**
 * Decides when a full GC is worth its pause. The heap must grow by a fixed factor between two of them, so their cost is
 * proportional to the allocation that caused it.
 */
final class GcPacer {

    private static final double GROWTH_DURING_BURST = 1.75;
    private static final double GROWTH_WHILE_BUSY = 1.3;
    private static final double GROWTH_WHILE_IDLE = 1.15;

    /** The share of one core below which the process is idle. */
    private static final double IDLE_CPU = 0.05;

    /** A burst is growth within this multiple of the last GC's CPU time. Collecting slower growth costs at most 2% of a core. */
    private static final int BURST_FACTOR = 50;

    private long baseline;
    private Duration burst = Duration.ofSeconds(10);

    /** @param committed the current heap size */
    GcPacer(long committed) {
        this.baseline = committed;
    }

    /**
     * @param committed the current heap size
     * @param cpu the cores that the process has used since the last call
     * @param elapsed the time since the last call
     */
    boolean isDue(long committed, double cpu, Duration elapsed) {
        baseline = Math.min(baseline, committed); // the JVM may have shrunk the heap itself
        burst = burst.minus(elapsed);
        double growthUnderLoad = burst.isPositive() ? GROWTH_DURING_BURST : GROWTH_WHILE_BUSY;
        return committed >= baseline * (cpu < IDLE_CPU ? GROWTH_WHILE_IDLE : growthUnderLoad);
    }

    /** Records the heap size after a full GC, and its CPU time. */
    void recordCollection(long committed, Duration cost) {
        baseline = committed;
        burst = cost.multipliedBy(BURST_FACTOR);
    }
}
