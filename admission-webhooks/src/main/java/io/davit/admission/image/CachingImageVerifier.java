package io.davit.admission.image;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import io.davit.admission.registry.AllowedRegistries;
import io.davit.admission.registry.ImageRepository;
import io.davit.admission.registry.PullSecrets;
import io.davit.admission.registry.RegistryException;
import io.davit.admission.registry.RegistryTransport;
import io.davit.admission.signature.CosignSignatures;
import io.davit.admission.signature.Signer;
import io.davit.model.image.ImageReference;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/**
 * Verifies images against their registries in the background. Concurrent requests for an image share one attempt, and
 * each allowed registry has its own workers, so that one that hangs delays no other.
 */
public final class CachingImageVerifier implements ImageVerifier, AutoCloseable {

    private static final int WORKERS_PER_REGISTRY = 8;
    private static final int MAX_QUEUED_VERIFICATIONS = 256;
    private static final int MAX_CACHED_RESULTS = 5_000;

    /** Limits how long a deleted pull secret has an effect. A token that expires sooner is replaced when it is rejected. */
    private static final Duration LOGIN_TTL = Duration.ofMinutes(5);

    private final RegistryTransport transport;
    private final PullSecrets pullSecrets;
    private final InstantSource clock;
    private final Map<String, ExecutorService> executorsByRegistry = new ConcurrentHashMap<>();
    private final Cache<Key, Verification> verifiedDigests;
    private final AsyncCache<Key, Attempt> attempts;
    private final Cache<LoginKey, ImageRepository.Authorization> logins;
    private final Duration timeout;

    private record LoginKey(String repository, PullSecrets.Scope scope) {}

    private record Key(ImageReference image, List<Signer> signers, PullSecrets.Scope scope) {}

    private record Attempt(Verification result, Instant expiry) {}

    /** @param ttl how long a digest remains verified without contacting its registry */
    public CachingImageVerifier(
            RegistryTransport transport, PullSecrets pullSecrets, Duration ttl, Duration timeout, InstantSource clock) {
        this.transport = transport;
        this.pullSecrets = pullSecrets;
        this.clock = clock;
        this.timeout = timeout;
        this.logins = newCacheBuilder(clock).expireAfterWrite(LOGIN_TTL).build();
        this.verifiedDigests = newCacheBuilder(clock).expireAfterWrite(ttl).build();
        this.attempts = newCacheBuilder(clock)
                .expireAfter(Expiry.<Key, Attempt>creating(
                        (_, attempt) -> clock.instant().until(attempt.expiry())))
                .buildAsync();
    }

    private static Caffeine<Object, Object> newCacheBuilder(InstantSource clock) {
        return Caffeine.newBuilder()
                .maximumSize(MAX_CACHED_RESULTS)
                .ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()));
    }

    @Override
    public Duration timeout() {
        return timeout;
    }

    @Override
    public boolean allows(String registry) {
        return transport.allowedRegistries().findEntry(registry).isPresent();
    }

    @Override
    public CompletableFuture<Verification> verify(
            ImageReference image, List<Signer> signers, String namespace, JsonNode podSpec) {
        Key key = new Key(image, signers, pullSecrets.scopeOf(namespace, podSpec));
        Verification cached = verifiedDigests.getIfPresent(key);
        if (cached != null) {
            return CompletableFuture.completedFuture(cached);
        }
        Optional<String> entry = transport.allowedRegistries().findEntry(image.registry());
        if (entry.isEmpty()) {
            return failedVerification(AllowedRegistries.rejectionMessage(image.registry()));
        }
        ExecutorService executor = executorsByRegistry.computeIfAbsent(
                entry.get(),
                _ -> new ThreadPoolExecutor(
                        WORKERS_PER_REGISTRY,
                        WORKERS_PER_REGISTRY,
                        0,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(MAX_QUEUED_VERIFICATIONS),
                        Thread.ofVirtual().name("image-verification").factory()));
        long startMillis = clock.millis();
        try {
            return attempts.get(
                            key,
                            (_, _) -> CompletableFuture.supplyAsync(
                                    () -> attemptVerification(key, startMillis), executor))
                    .thenApply(Attempt::result);
        } catch (RejectedExecutionException e) {
            return failedVerification("too many images of this registry are being verified; try again");
        }
    }

    private static CompletableFuture<Verification> failedVerification(String reason) {
        return CompletableFuture.completedFuture(new Verification.Failed(reason));
    }

    /** Tags move and failures get fixed, but the result of a slow attempt must last until the client retries. */
    private Attempt attemptVerification(Key key, long startMillis) {
        Verification result = verifyWithRegistry(key);
        return new Attempt(
                result, clock.instant().plusMillis(Math.clamp(10 * (clock.millis() - startMillis), 1_000, 30_000)));
    }

    private Verification verifyWithRegistry(Key key) {
        ImageRepository repository = new ImageRepository(
                transport,
                key.image(),
                () -> pullSecrets.authorizationHeaders(key.image(), key.scope()),
                logins.get(new LoginKey(key.image().name(), key.scope()), _ -> new ImageRepository.Authorization()));
        try {
            String digest = repository.resolveDigest();
            Key pinned = new Key(key.image().withDigest(digest), key.signers(), key.scope());
            Verification verified = new Verification.Verified(digest);
            if (verifiedDigests.getIfPresent(pinned) == null) {
                Optional<String> failure = CosignSignatures.findVerificationError(repository, digest, key.signers());
                if (failure.isPresent()) {
                    return new Verification.Failed(failure.get(), digest);
                }
                verifiedDigests.put(pinned, verified);
            }
            return verified;
        } catch (RegistryException e) {
            return new Verification.Failed(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        executorsByRegistry.values().forEach(ExecutorService::shutdownNow);
        transport.close();
    }
}
