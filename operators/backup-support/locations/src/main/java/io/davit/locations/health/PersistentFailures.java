package io.davit.locations.health;

import io.davit.locations.FailureCause;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Lets a resource be {@code Stalled} while its work is still retried, because no event signals that a bucket or an etcd
 * has been fixed. A permanent failure counts at once, and a transient one after ten minutes. Thread-safe.
 */
public final class PersistentFailures {

    private static final Duration TOLERANCE = Duration.ofMinutes(10);

    /** A failure that has not recurred for this long belongs to a deleted resource or an earlier generation. */
    private static final Duration EXPIRY = Duration.ofDays(1);

    private record Streak(FailureCause cause, Instant first, Instant last) {}

    private final Map<String, Streak> streaks = new ConcurrentHashMap<>();
    private final InstantSource clock;

    public PersistentFailures(InstantSource clock) {
        this.clock = clock;
    }

    /** @throws Waiting if the work fails */
    public <T> T attempt(HasMetadata resource, Supplier<T> work) {
        try {
            T result = work.get();
            streaks.remove(key(resource));
            return result;
        } catch (RuntimeException e) {
            Instant now = clock.instant();
            FailureCause cause = FailureCause.of(e);
            streaks.values().removeIf(streak -> streak.last().plus(EXPIRY).isBefore(now));
            streaks.compute(
                    key(resource), (_, streak) -> new Streak(cause, streak == null ? now : streak.first(), now));
            throw e instanceof Waiting waiting && waiting.retryAfter().isPresent()
                    ? waiting
                    : cause.toRequeueException(resource);
        }
    }

    public Optional<Stalled> find(HasMetadata resource) {
        return Optional.ofNullable(streaks.get(key(resource)))
                .filter(streak -> !streak.cause().retryable()
                        || streak.first().plus(TOLERANCE).isBefore(streak.last()))
                .map(streak ->
                        new Stalled(streak.cause().reason(), streak.cause().message()));
    }

    /** @throws Stalled if the resource's work keeps failing */
    public void requireNone(HasMetadata resource) {
        find(resource).ifPresent(stalled -> {
            throw stalled;
        });
    }

    private static String key(HasMetadata resource) {
        return resource.getMetadata().getUid() + "/" + resource.getMetadata().getGeneration();
    }
}
