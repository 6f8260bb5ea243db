package io.davit.operator;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The time of this reconcile. Asking whether a moment is {@link #reached} also sets the alarm: the next reconcile comes at the first moment
 * that was not.
 */
public final class Now {

    private final Instant instant;
    private @Nullable Instant next;

    private Now(Instant instant) {
        this.instant = instant;
    }

    /** For tests without a cluster: {@code Now.at("2026-01-01T00:05:00Z")}. */
    public static Now at(String instant) {
        return new Now(Instant.parse(instant));
    }

    public static Now at(Instant instant) {
        return new Now(instant);
    }

    public boolean reached(Instant moment) {
        if (!moment.isAfter(instant)) {
            return true;
        }
        if (next == null || moment.isBefore(next)) {
            next = moment;
        }
        return false;
    }

    public Instant instant() {
        return instant;
    }

    /** When the next reconcile is due. */
    public Optional<Instant> next() {
        return Optional.ofNullable(next);
    }
}
