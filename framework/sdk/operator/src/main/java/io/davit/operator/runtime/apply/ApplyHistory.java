package io.davit.operator.runtime.apply;

/**
 * The cached result of earlier applies or comparisons of an object.
 *
 * @param desiredDigest the digest of the desired state
 * @param appliedDigest the digest of the fields that the API server recorded for it
 * @param writeCount the number of writes since {@code windowStartNanos}
 * @param windowStartNanos the start of the counting window, on the monotonic clock
 * @param generation that of the resource. An edit explains a write, so it starts a new window.
 */
record ApplyHistory(long desiredDigest, long appliedDigest, int writeCount, long windowStartNanos, long generation) {

    private static final long WRITE_RATE_WINDOW_NANOS = 60_000_000_000L;

    /** Returns the state after another apply, which may have skipped the write. */
    ApplyHistory afterApply(long newDesired, long newApplied, boolean written, long now, long newGeneration) {
        boolean expired = isExpired(now, newGeneration);
        int before = expired ? 0 : writeCount;
        return new ApplyHistory(
                newDesired, newApplied, before + (written ? 1 : 0), expired ? now : windowStartNanos, newGeneration);
    }

    /** Returns whether another write would exceed the limit per minute. */
    boolean exceedsWriteLimit(int limit, long now, long newGeneration) {
        return writeCount >= limit && !isExpired(now, newGeneration);
    }

    private boolean isExpired(long now, long newGeneration) {
        return now - windowStartNanos > WRITE_RATE_WINDOW_NANOS || newGeneration != generation;
    }
}
