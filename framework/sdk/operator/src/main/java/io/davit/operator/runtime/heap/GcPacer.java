package io.davit.operator.runtime.heap;

import java.time.Duration;

/**
 * Decides when a full GC is worth its pause. The heap must grow by a fixed factor between two of them, so their cost is
 * proportional to the allocation that caused it.
 */
final class GcPacer {

    private static final double GROWTH_FACTOR_DURING_BURST = 1.75;
    private static final double GROWTH_FACTOR_WHILE_BUSY = 1.3;
    private static final double GROWTH_FACTOR_WHILE_IDLE = 1.15;

    /** The share of one core below which the process is idle. */
    private static final double IDLE_CPU_THRESHOLD = 0.05;

    /** A burst is growth within this multiple of the last GC's CPU time. Collecting slower growth costs at most 2% of a core. */
    private static final int BURST_WINDOW_GC_TIME_MULTIPLIER = 50;

    private long baselineHeapBytes;
    private Duration remainingBurstWindow = Duration.ofSeconds(10);

    /** @param committedBytes the current heap size */
    GcPacer(long committedBytes) {
        this.baselineHeapBytes = committedBytes;
    }

    /**
     * @param committedBytes the current heap size
     * @param cpuCores the cores that the process has used since the last call
     * @param elapsed the time since the last call
     */
    boolean isCollectionDue(long committedBytes, double cpuCores, Duration elapsed) {
        baselineHeapBytes = Math.min(baselineHeapBytes, committedBytes); // the JVM may have shrunk the heap itself
        remainingBurstWindow = remainingBurstWindow.minus(elapsed);
        double growthUnderLoad =
                remainingBurstWindow.isPositive() ? GROWTH_FACTOR_DURING_BURST : GROWTH_FACTOR_WHILE_BUSY;
        return committedBytes
                >= baselineHeapBytes * (cpuCores < IDLE_CPU_THRESHOLD ? GROWTH_FACTOR_WHILE_IDLE : growthUnderLoad);
    }

    /** Records the heap size after a full GC, and its CPU time. */
    void recordCollection(long committedBytes, Duration cost) {
        baselineHeapBytes = committedBytes;
        remainingBurstWindow = cost.multipliedBy(BURST_WINDOW_GC_TIME_MULTIPLIER);
    }
}
