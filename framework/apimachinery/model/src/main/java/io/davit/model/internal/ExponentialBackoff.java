package io.davit.model.internal;

import java.time.Duration;

/** Retry delays, in whole milliseconds, that grow by a constant factor up to a maximum. */
public record ExponentialBackoff(Duration initial, Duration max, double multiplier) {

    public static ExponentialBackoff doubling(Duration initial, Duration max) {
        return new ExponentialBackoff(initial, max, 2);
    }

    /** Returns the delay after a failure that follows this many others. */
    public Duration delayAfter(long previousFailureCount) {
        return scale(initial, Math.pow(multiplier, (double) Math.max(0, previousFailureCount)));
    }

    /** Returns the delay that follows the given one. */
    public Duration next(Duration delay) {
        return scale(delay, multiplier);
    }

    private Duration scale(Duration delay, double factor) {
        // The cast saturates, so a large factor cannot overflow.
        return Duration.ofMillis(Math.min((long) (delay.toMillis() * factor), max.toMillis()));
    }
}
