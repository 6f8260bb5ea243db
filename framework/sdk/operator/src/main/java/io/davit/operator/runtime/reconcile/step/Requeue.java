package io.davit.operator.runtime.reconcile.step;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * When a resource must be reconciled again. The earliest of these times applies.
 *
 * @param delay counts from the end of the reconciliation
 */
public record Requeue(@Nullable Instant time, @Nullable Duration delay, boolean backoff) {
    public static final Requeue NEVER = new Requeue(null, null, false);
    public static final Requeue IMMEDIATELY = after(Duration.ZERO);
    public static final Requeue WITH_BACKOFF = new Requeue(null, null, true);

    /** @param time null for never */
    public static Requeue at(@Nullable Instant time) {
        return time == null ? NEVER : new Requeue(time, null, false);
    }

    public static Requeue after(Duration delay) {
        return new Requeue(null, delay, false);
    }

    public Requeue and(Requeue other) {
        return new Requeue(min(time, other.time), min(delay, other.delay), backoff || other.backoff);
    }

    /** Returns the earliest time, or null for never. */
    public @Nullable Instant dueAt(Instant now, Duration backoffDelay) {
        Duration shortest = min(delay, backoff ? backoffDelay : null);
        return min(time, shortest == null ? null : now.plus(shortest));
    }

    private static <T extends Comparable<T>> @Nullable T min(@Nullable T one, @Nullable T other) {
        return one == null || (other != null && other.compareTo(one) < 0) ? other : one;
    }
}
