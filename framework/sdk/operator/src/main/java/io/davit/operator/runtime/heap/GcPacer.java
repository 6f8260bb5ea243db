package io.davit.operator.runtime.heap;

/**
 * Decides when a full GC is worth its pause. The heap must grow by a fixed factor between two of them, so their cost is
 * proportional to the allocation that caused it.
 */
final class GcPacer {

    private static final double GROWTH_WHILE_BUSY = 1.75;
    private static final double GROWTH_WHILE_IDLE = 1.15;

    /** The share of one core below which the process is idle. */
    private static final double IDLE_CPU = 0.05;

    private long baseline;

    /** @param committed the current heap size */
    GcPacer(long committed) {
        this.baseline = committed;
    }

    /**
     * @param committed the current heap size
     * @param cpu the cores that the process has used since the last call
     */
    boolean isDue(long committed, double cpu) {
        baseline = Math.min(baseline, committed); // the JVM may have shrunk the heap itself
        return committed >= baseline * (cpu < IDLE_CPU ? GROWTH_WHILE_IDLE : GROWTH_WHILE_BUSY);
    }

    /** Records the heap size after a full GC. */
    void collected(long committed) {
        baseline = committed;
    }
}
