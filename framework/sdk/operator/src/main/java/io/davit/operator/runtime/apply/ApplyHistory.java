package io.davit.operator.runtime.apply;

/**
 * The cached result of earlier applies or comparisons of an object.
 *
 * @param desiredDigest the digest of the desired state
 * @param appliedDigest the digest of the fields that the API server recorded for it
 * @param writeCount the number of writes since {@code windowStartNanos}
 * @param windowStartNanos the start of the counting window, on the monotonic clock
 */
record ApplyHistory(long desiredDigest, long appliedDigest, int writeCount, long windowStartNanos) {

    private static final long WRITE_RATE_WINDOW_NANOS = 60_000_000_000L;

    /** Returns the state after another apply, which may have skipped the write. */
    ApplyHistory afterApply(long newDesired, long newApplied, boolean written, long now) {
        boolean expired = now - windowStartNanos > WRITE_RATE_WINDOW_NANOS;
        int before = expired ? 0 : writeCount;
        return new ApplyHistory(newDesired, newApplied, before + (written ? 1 : 0), expired ? now : windowStartNanos);
    }

    /** Returns whether another write would exceed the limit per minute. */
    boolean exceedsWriteLimit(int limit, long now) {
        return writeCount >= limit && now - windowStartNanos <= WRITE_RATE_WINDOW_NANOS;
    }
}
