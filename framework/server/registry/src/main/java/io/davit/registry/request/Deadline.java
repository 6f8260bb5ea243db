package io.davit.registry.request;

import io.davit.model.error.ApiException;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import java.time.Duration;

/** The deadline of a request. */
public final class Deadline {

    /** No deadline. */
    public static final Deadline NONE = new Deadline(0);

    private final long endNanos;

    private Deadline(long endNanos) {
        this.endNanos = endNanos;
    }

    /**
     * @param time the time from now
     */
    public static Deadline after(Duration time) {
        // 0 is reserved for NONE
        return new Deadline(Math.max(1, time.toNanos()) + System.nanoTime() | 1);
    }

    /** Returns the remaining time, capped at {@code max}; zero if the deadline has passed. */
    public Duration remaining(Duration max) {
        if (endNanos == 0) {
            return max;
        }
        return Duration.ofNanos(Math.clamp(endNanos - System.nanoTime(), 0, max.toNanos()));
    }

    /**
     * Throws if the deadline has passed.
     *
     * @throws ApiException {@code Timeout}
     */
    public void throwIfExpired() {
        if (endNanos != 0 && System.nanoTime() - endNanos >= 0) {
            throw timeoutError();
        }
    }

    public static ApiException timeoutError() {
        return new ApiException(
                Reason.TIMEOUT,
                "Timeout: request did not complete within requested timeout - context deadline exceeded",
                Details.of("", "", ""));
    }
}
