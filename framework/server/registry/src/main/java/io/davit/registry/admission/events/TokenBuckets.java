package io.davit.registry.admission.events;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** An LRU cache of token buckets that share one rate. Evicted buckets would be full or nearly full anyway. */
final class TokenBuckets {

    private static final double NANOS_PER_SECOND = 1e9;

    private final EventLimit limit;
    private final LongSupplier nanoTime;
    private final Map<String, Bucket> buckets;

    /** The remaining tokens at a point in time. */
    private record Bucket(double tokens, long lastRefillNanos) {}

    TokenBuckets(EventLimit limit, LongSupplier nanoTime) {
        this.limit = limit;
        this.nanoTime = nanoTime;
        this.buckets = new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Bucket> eldest) {
                return size() > limit.remembered();
            }
        };
    }

    EventLimit limit() {
        return limit;
    }

    /** Takes one token; false when there is none. */
    synchronized boolean tryAcquire(String key) {
        long now = nanoTime.getAsLong();
        Bucket before = buckets.getOrDefault(key, new Bucket(limit.burst(), now));
        double left = Math.min(
                limit.burst(), before.tokens + (now - before.lastRefillNanos) / NANOS_PER_SECOND * limit.perSecond());
        boolean available = left >= 1;
        buckets.put(key, new Bucket(available ? left - 1 : left, now));
        return available;
    }
}
