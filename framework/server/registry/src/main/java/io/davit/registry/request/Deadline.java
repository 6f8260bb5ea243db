package io.davit.registry.request;

import io.davit.model.error.ApiException;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import java.time.Duration;

/** When a request must have been answered. */
public final class Deadline {

    /** The request may take as long as it wants. */
    public static final Deadline NONE = new Deadline(0);

    private final long end;

    private Deadline(long end) {
        this.end = end;
    }

    /** @param time from now on */
    public static Deadline in(Duration time) {
        // 0 is for none
        return new Deadline(Math.max(1, time.toNanos()) + System.nanoTime() | 1);
    }

    /** What is left, or this if it is less; zero when nothing is. */
    public Duration left(Duration most) {
        if (end == 0) {
            return most;
        }
        return Duration.ofNanos(Math.clamp(end - System.nanoTime(), 0, most.toNanos()));
    }

    /**
     * Ends a request that has taken too long.
     *
     * @throws ApiException {@code Timeout}
     */
    public void check() {
        if (end != 0 && System.nanoTime() - end >= 0) {
            throw exceeded();
        }
    }

    public static ApiException exceeded() {
        return new ApiException(
                Reason.TIMEOUT,
                "Timeout: request did not complete within requested timeout - context deadline exceeded",
                Details.of("", "", ""));
    }
}
