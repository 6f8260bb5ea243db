package io.davit.operator.runtime.kubeconfig;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps a user's credentials until they expire or the server rejects them. */
final class CredentialCache {

    /** How long credentials from files are used before they are read again, as in client-go. */
    private static final Duration FILE_CREDENTIALS_TTL = Duration.ofMinutes(1);

    private static final Duration RENEW_BEFORE_EXPIRY = Duration.ofSeconds(10);

    private record CachedCredentials(UserCredentials credentials, Instant expiresAt) {}

    private final KubeconfigCluster cluster;
    private final Supplier<Optional<KubeconfigUser>> userLoader;
    private final Clock clock;
    private final AtomicReference<@Nullable CachedCredentials> cached = new AtomicReference<>();
    private volatile KubeconfigUser user;
    private @Nullable CompletableFuture<UserCredentials> renewal;

    /** Held during I/O, where a monitor would pin a virtual thread on Java 21. */
    private final Lock lock = new ReentrantLock();

    /** @param userLoader returns the user entry as it is now, or empty to keep the known one */
    CredentialCache(
            KubeconfigUser user,
            KubeconfigCluster cluster,
            Supplier<Optional<KubeconfigUser>> userLoader,
            Clock clock) {
        this.user = user;
        this.cluster = cluster;
        this.userLoader = userLoader;
        this.clock = clock;
    }

    UserCredentials get() {
        lock.lock();
        try {
            CachedCredentials current = cached.get();
            if (current != null && isValid(current)) {
                return current.credentials();
            }
            if (current != null) {
                user = userLoader.get().orElse(user);
            }
            CachedCredentials loaded = load(current);
            cached.set(loaded);
            return loaded.credentials();
        } finally {
            lock.unlock();
        }
    }

    private boolean isValid(CachedCredentials credentials) {
        return clock.instant().isBefore(credentials.expiresAt());
    }

    /** Like {@link #get}, but does not block. Concurrent callers share one renewal. */
    CompletableFuture<UserCredentials> getAsync() {
        return cached.get() instanceof CachedCredentials current && isValid(current)
                ? CompletableFuture.completedFuture(current.credentials())
                : renew().copy();
    }

    private synchronized CompletableFuture<UserCredentials> renew() {
        if (renewal == null || renewal.isDone()) {
            renewal = CompletableFuture.supplyAsync(this::get, Thread::startVirtualThread);
        }
        return renewal;
    }

    /** Returns the credentials that were last obtained, even if they have expired. Does not block. */
    Optional<UserCredentials> last() {
        return Optional.ofNullable(cached.get()).map(CachedCredentials::credentials);
    }

    private CachedCredentials load(@Nullable CachedCredentials current) {
        Instant expiresAt = clock.instant().plus(FILE_CREDENTIALS_TTL);
        UserCredentials fromFiles;
        try {
            fromFiles = user.readCredentials();
        } catch (KubeconfigException e) {
            if (current == null) {
                throw e;
            }
            return new CachedCredentials(
                    current.credentials(), expiresAt); // a file may be missing while it is being rotated
        }
        if (!fromFiles.isEmpty() || user.entry().getExec() == null) {
            return new CachedCredentials(fromFiles, expiresAt);
        }
        CredentialPlugin.ExecCredential response =
                CredentialPlugin.run(user.entry().getExec(), cluster, user.source());
        Instant expires = response.expiresAt();
        // A plugin with its own cache may return a token that is about to expire.
        Instant early = expires.minus(RENEW_BEFORE_EXPIRY);
        return new CachedCredentials(response.credentials(), clock.instant().isBefore(early) ? early : expires);
    }

    /** Expires these credentials, unless they have already been replaced. Does not block. */
    void expire(UserCredentials rejected) {
        cached.updateAndGet(current -> current != null && current.credentials().equals(rejected)
                ? new CachedCredentials(rejected, Instant.MIN)
                : current);
    }

    KubeconfigUser user() {
        return user;
    }
}
