package io.davit.operator;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The time of the current reconciliation. Calling {@link #reached} also schedules a requeue: the resource is reconciled
 * again at the earliest queried instant that is still in the future.
 */
public final class Now {

    private final Instant instant;
    private @Nullable Instant earliestRequeueTime;

    private Now(Instant instant) {
        this.instant = instant;
    }

    /** Creates an instance for unit tests, such as {@code Now.at("2026-01-01T00:05:00Z")}. */
    public static Now at(String instant) {
        return new Now(Instant.parse(instant));
    }

    public static Now at(Instant instant) {
        return new Now(instant);
    }

    public boolean reached(Instant time) {
        if (!time.isAfter(instant)) {
            return true;
        }
        if (earliestRequeueTime == null || time.isBefore(earliestRequeueTime)) {
            earliestRequeueTime = time;
        }
        return false;
    }

    public Instant instant() {
        return instant;
    }

    /** Returns the time of the scheduled requeue, if any. */
    public Optional<Instant> next() {
        return Optional.ofNullable(earliestRequeueTime);
    }
}
