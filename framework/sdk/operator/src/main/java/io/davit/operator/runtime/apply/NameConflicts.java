package io.davit.operator.runtime.apply;

import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The resources that wait because someone else's object has the name of one of their dependents. */
public final class NameConflicts {

    /** The informers see only objects with the operator's label, and only those of this replica's shards. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final Map<String, Set<Key>> resourcesByObstacle = new ConcurrentHashMap<>();

    /** Returns what to throw, so that the resource continues soon after the obstacle has changed. */
    Waiting await(HasMetadata obstacle, DesiredObject<?> desired, String message) {
        Waiting waiting = new Waiting("Exists", message);
        if (isCached(obstacle, desired)) {
            resourcesByObstacle.compute(Kind.describe(obstacle), (any, before) -> {
                Set<Key> resources = new HashSet<>(Objects.requireNonNullElse(before, Set.of()));
                resources.add(Key.of(desired.resource()));
                return resources;
            });
        }
        // A second look, because the event may have come before the entry.
        return isCached(obstacle, desired) ? waiting : waiting.retryAfter(POLL_INTERVAL);
    }

    /** Returns the resources that have waited for this object to change, and forgets them. */
    public Set<Key> release(HasMetadata object) {
        return resourcesByObstacle.isEmpty()
                ? Set.of()
                : Objects.requireNonNullElse(resourcesByObstacle.remove(Kind.describe(object)), Set.of());
    }

    private static boolean isCached(HasMetadata obstacle, DesiredObject<?> desired) {
        return desired.cache()
                .get(desired.key())
                .map(cached -> cached.getMetadata().getResourceVersion())
                .filter(obstacle.getMetadata().getResourceVersion()::equals)
                .isPresent();
    }
}
