package io.davit.apiserver.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A size-bounded cache of authentication, authorization or image review responses, each with its own time to live. */
public final class ResponseCache<K, V> {

    private record Entry<V>(V response, Duration ttl) {}

    private final Cache<K, Entry<V>> cache;

    public ResponseCache(int maximumSize, Clock clock) {
        this.cache = Caffeine.newBuilder()
                .maximumSize(maximumSize)
                .expireAfter(Expiry.<K, Entry<V>>writing((unused, entry) -> entry.ttl()))
                .ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))
                .executor(Runnable::run)
                .build();
    }

    /** Returns null if no response is cached or it has expired. */
    public @Nullable V get(K request) {
        Entry<V> entry = cache.getIfPresent(request);
        return entry == null ? null : entry.response();
    }

    /** Caches a response, unless its time to live is zero. */
    public void put(K request, V response, Duration ttl) {
        if (ttl.isPositive()) {
            cache.put(request, new Entry<>(response, ttl));
        }
    }
}
