package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.cache.Key;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;

/**
 * Shortens the delays of one resource's method, so that calls which a restart or an outage has brought together move
 * apart. It is a hash and not random, so a test has the same delays in each run.
 *
 * @param fraction between 0 and 1
 */
public record Spread(double fraction) {
    public static final Spread NONE = new Spread(0);

    static Spread of(Key resource, String method) {
        UUID hash = UUID.nameUUIDFromBytes((resource + "/" + method).getBytes(StandardCharsets.UTF_8));
        return new Spread(Integer.toUnsignedLong((int) hash.getLeastSignificantBits()) / 0x1p32);
    }

    /** Returns at least a tenth of the interval. */
    Duration firstResyncDelay(Duration interval) {
        return shorten(interval, 0.9);
    }

    /** Returns at least half of the backoff. */
    Duration retryDelay(Duration backoff) {
        return shorten(backoff, 0.5);
    }

    private Duration shorten(Duration delay, double maxShare) {
        return delay.minusMillis((long) (delay.toMillis() * maxShare * fraction));
    }
}
