package io.davit.operator.runtime.apply;

/**
 * What is known of an object that was applied or compared before.
 *
 * @param desired the digest of what was desired
 * @param applied the digest of what the server recorded for it
 * @param writes how often it was written since {@code since}
 * @param since when counting began, by {@link System#nanoTime}
 */
record Settled(long desired, long applied, int writes, long since) {

    private static final long WINDOW = 60_000_000_000L;

    /** After another write, or none. */
    Settled next(long newDesired, long newApplied, boolean written, long now) {
        boolean expired = now - since > WINDOW;
        int before = expired ? 0 : writes;
        return new Settled(newDesired, newApplied, before + (written ? 1 : 0), expired ? now : since);
    }

    /** Whether this would be one write too many in a minute. */
    boolean isLoop(int limit, long now) {
        return writes >= limit && now - since <= WINDOW;
    }
}
