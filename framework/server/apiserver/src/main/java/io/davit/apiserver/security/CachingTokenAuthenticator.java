package io.davit.apiserver.security;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Caches the results of another authenticator by bearer token. Concurrent requests with the same token wait for one result. */
public final class CachingTokenAuthenticator implements Authenticator, AutoCloseable {

    private static final int MAX_CACHE_SIZE = 10_000;

    /** Holds a digest, so that the cache never retains a token. */
    private record Key(String digest, List<String> audiences) {}

    private final Authenticator delegate;
    private final Duration successTtl;
    private final Duration failureTtl;
    private final ResponseCache<Key, Optional<Identity>> resultCache;

    /** One lock for each token in flight: Caffeine's own loading would also block other tokens during a slow call. */
    private final LoadingCache<Key, Lock> locksByKey =
            Caffeine.newBuilder().weakValues().build(unused -> new ReentrantLock());

    public CachingTokenAuthenticator(Authenticator delegate, Duration successTtl, Duration failureTtl, Clock clock) {
        this.delegate = delegate;
        this.successTtl = successTtl;
        this.failureTtl = failureTtl;
        this.resultCache = new ResponseCache<>(MAX_CACHE_SIZE, clock);
    }

    @Override
    public boolean waits(Credentials credentials) {
        return !credentials.token().isEmpty()
                && resultCache.get(cacheKey(credentials)) == null
                && delegate.waits(credentials);
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        if (credentials.token().isEmpty()) {
            return null;
        }
        Key key = cacheKey(credentials);
        Optional<Identity> result = resultCache.get(key);
        if (result == null) {
            Lock lock = locksByKey.get(key);
            lock.lock();
            try {
                result = resultCache.get(key);
                if (result == null) {
                    result = Optional.ofNullable(delegate.identify(credentials));
                    resultCache.put(key, result, result.isPresent() ? successTtl : failureTtl);
                }
            } finally {
                lock.unlock();
            }
        }
        return result.orElse(null);
    }

    @Override
    public void close() throws Exception {
        if (delegate instanceof AutoCloseable closeable) {
            closeable.close();
        }
    }

    private static Key cacheKey(Credentials credentials) {
        ClientConnection connection = credentials.connection();
        String token = credentials.token();
        return new Key(
                connection == null ? StaticTokenAuthenticator.digest(token) : connection.tokenDigest(token),
                credentials.audiences());
    }
}
