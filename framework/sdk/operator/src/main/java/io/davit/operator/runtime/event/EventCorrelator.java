package io.davit.operator.runtime.event;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Deduplicates and rate-limits Events per resource, like client-go's {@code EventCorrelator}. */
final class EventCorrelator {

    private static final int MAX_CACHE_ENTRIES = 4096;
    private static final int BURST_SIZE = 25;
    private static final Duration REFILL_INTERVAL = Duration.ofMinutes(5);
    private static final Duration MIN_UPDATE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration NAMESPACE_SUPPRESSION_DURATION = Duration.ofSeconds(1);

    private final InstantSource clock;
    private final String reportingInstance;
    private final Map<String, Series> seriesByKey = newLruCache();
    private final Map<String, TokenBucket> tokenBuckets = newLruCache();
    private final Map<String, Instant> suppressedUntilByNamespace = newLruCache();
    private Instant lastTimestamp = Instant.EPOCH;

    EventCorrelator(InstantSource clock, String reportingInstance) {
        this.reportingInstance = reportingInstance;
        this.clock = clock;
    }

    /** Returns an ID that distinguishes this process's Events from those of others. */
    String reportingInstance() {
        return reportingInstance;
    }

    /**
     * Records that a namespace is terminating and rejects Events. A namespace with the same name may be created soon.
     */
    synchronized void suppressNamespace(String namespace) {
        suppressedUntilByNamespace.put(namespace, clock.instant().plus(NAMESPACE_SUPPRESSION_DURATION));
    }

    synchronized boolean isSuppressed(String namespace) {
        return clock.instant().isBefore(suppressedUntilByNamespace.getOrDefault(namespace, Instant.MIN));
    }

    record Series(int count, Instant firstTimestamp, Instant lastSent) {}

    private record TokenBucket(double tokens, Instant updatedAt) {}

    /** Counts an occurrence and returns its series, or empty if it is rate-limited. */
    synchronized Optional<Series> correlate(String rateLimitKey, String message) {
        Instant now = clock.instant();
        String key = rateLimitKey + " " + message;
        Series before = seriesByKey.get(key);
        if (before != null && before.lastSent().plus(MIN_UPDATE_INTERVAL).isAfter(now)) {
            seriesByKey.put(key, new Series(before.count() + 1, before.firstTimestamp(), before.lastSent()));
            return Optional.empty();
        }
        if (!tryAcquire(rateLimitKey, now)) {
            return Optional.empty();
        }
        Series counted = before == null
                ? new Series(1, nextUniqueTimestamp(now), now)
                : new Series(before.count() + 1, before.firstTimestamp(), now);
        seriesByKey.put(key, counted);
        return Optional.of(counted);
    }

    /** Discards the series and rate limits of a deleted object. */
    synchronized void forget(String uid) {
        seriesByKey.keySet().removeIf(key -> key.startsWith(uid));
        tokenBuckets.keySet().removeIf(key -> key.startsWith(uid));
    }

    /** Returns a strictly increasing timestamp, so that Event names are unique and sort by time. */
    private Instant nextUniqueTimestamp(Instant now) {
        lastTimestamp = now.isAfter(lastTimestamp) ? now : lastTimestamp.plusNanos(1);
        return lastTimestamp;
    }

    private boolean tryAcquire(String rateLimitKey, Instant now) {
        TokenBucket before = tokenBuckets.getOrDefault(rateLimitKey, new TokenBucket(BURST_SIZE, now));
        double refilled = (double) Duration.between(before.updatedAt(), now).toMillis() / REFILL_INTERVAL.toMillis();
        double tokens = Math.min(BURST_SIZE, before.tokens() + refilled);
        tokenBuckets.put(rateLimitKey, new TokenBucket(tokens < 1 ? tokens : tokens - 1, now));
        return tokens >= 1;
    }

    private static <V> Map<String, V> newLruCache() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
                return size() > MAX_CACHE_ENTRIES;
            }
        };
    }
}
