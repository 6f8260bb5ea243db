package io.davit.operator.runtime.apply;

/**
 * The cached result of earlier applies or comparisons of an object.
 *
 * @param desired the digest of the desired state
 * @param applied the digest of the fields that the API server recorded for it
 * @param writes the number of writes since {@code since}
 * @param since the start of the counting window, in {@link System#nanoTime}
 */
record ApplyHistory(long desired, long applied, int writes, long since) {

    private static final long WINDOW = 60_000_000_000L;

    /** Returns the state after another apply, which may have skipped the write. */
    ApplyHistory next(long newDesired, long newApplied, boolean written, long now) {
        boolean expired = now - since > WINDOW;
        int before = expired ? 0 : writes;
        return new ApplyHistory(newDesired, newApplied, before + (written ? 1 : 0), expired ? now : since);
    }

    /** Returns whether another write would exceed the limit per minute. */
    boolean isLoop(int limit, long now) {
        return writes >= limit && now - since <= WINDOW;
    }
}
