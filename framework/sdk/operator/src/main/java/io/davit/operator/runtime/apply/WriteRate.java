package io.davit.operator.runtime.apply;

import java.time.Duration;

/**
 * The writes of one object that no changed input explains. Too many of them indicate a loop, which is slowed down and never
 * stopped, so that the latest value arrives. Times are those of the monotonic clock. All methods are pure.
 *
 * @param inputs the digest of the method's inputs at the last write
 * @param count the number of unexplained writes since {@code windowStart}
 * @param lastWrite the time of the last unexplained write
 */
record WriteRate(long inputs, int count, long windowStart, long lastWrite) {
    static final WriteRate NONE = new WriteRate(0, 0, 0, 0);

    private static final int MAX_WRITES_PER_WINDOW = 20;
    private static final Duration WINDOW = Duration.ofMinutes(1);
    private static final Duration FIRST_DELAY = Duration.ofSeconds(2);
    private static final int MAX_DOUBLINGS = 5;

    /** Returns how long the next unexplained write must wait. */
    Duration delay(long now) {
        return isLoop() ? interval().minusNanos(now - lastWrite) : Duration.ZERO;
    }

    WriteRate afterExplainedWrite(long newInputs) {
        return new WriteRate(newInputs, count, windowStart, lastWrite);
    }

    WriteRate afterUnexplainedWrite(long newInputs, long now) {
        // A loop has ended if its object stayed as it was for a window longer than it had to.
        boolean continues = isLoop()
                ? now - lastWrite <= interval().plus(WINDOW).toNanos()
                : count > 0 && now - windowStart <= WINDOW.toNanos();
        return continues
                ? new WriteRate(newInputs, count + 1, windowStart, now)
                : new WriteRate(newInputs, 1, now, now);
    }

    private boolean isLoop() {
        return count >= MAX_WRITES_PER_WINDOW;
    }

    private Duration interval() {
        return FIRST_DELAY.multipliedBy(1L << Math.min(count - MAX_WRITES_PER_WINDOW, MAX_DOUBLINGS));
    }
}
