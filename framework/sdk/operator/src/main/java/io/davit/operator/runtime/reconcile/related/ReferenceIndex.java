package io.davit.operator.runtime.reconcile.related;

import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A reverse index from objects to the resources that reference them by name or by labels.
 *
 * <p>A resource registers before it reads the objects, so that any later change enqueues it.
 */
final class ReferenceIndex {

    private static final String MATCH_ALL_INDEX_KEY = "";

    private final Map<String, Set<Key>> resourcesByIndexKey = new HashMap<>();
    private final Map<Key, Set<String>> indexKeysByResource = new HashMap<>();

    /** Registers references by name, which replace the resource's earlier ones. */
    void registerNames(Key resource, Key... objects) {
        setIndexKeys(resource, Stream.of(objects).map(object -> "=" + object).collect(Collectors.toSet()));
    }

    /** Registers a reference by labels. Matching one of the labels is enough to enqueue the resource. */
    void registerLabels(Key resource, Map<String, String> labels) {
        setIndexKeys(
                resource,
                Set.of(labels.entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .max(Comparator.naturalOrder())
                        .orElse(MATCH_ALL_INDEX_KEY)));
    }

    synchronized void unregister(Key resource) {
        for (String indexKey : Objects.requireNonNullElse(indexKeysByResource.remove(resource), Set.<String>of())) {
            resourcesByIndexKey.computeIfPresent(indexKey, (any, referrers) -> {
                referrers.remove(resource);
                return referrers.isEmpty() ? null : referrers;
            });
        }
    }

    /** Returns the resources that may reference a changed object by its name, or by its old or new labels. */
    synchronized Set<Key> resourcesAffectedBy(ObjectChange<?> change) {
        Set<Key> affected = new HashSet<>();
        Stream.of(
                        Stream.of(MATCH_ALL_INDEX_KEY, "=" + Key.of(change.object())),
                        labelIndexKeys(change.before()),
                        labelIndexKeys(change.after()))
                .flatMap(indexKeys -> indexKeys)
                .forEach(indexKey -> affected.addAll(resourcesByIndexKey.getOrDefault(indexKey, Set.of())));
        return affected;
    }

    /** Returns the resources that reference an object by its name. */
    synchronized Set<Key> resourcesReferencing(Key object) {
        return new HashSet<>(resourcesByIndexKey.getOrDefault("=" + object, Set.of()));
    }

    /** Returns the objects that a resource references by their names. */
    synchronized Stream<Key> namesRegisteredBy(Key resource) {
        return indexKeysByResource.getOrDefault(resource, Set.of()).stream()
                .filter(indexKey -> indexKey.startsWith("="))
                .sorted()
                .map(indexKey -> Key.parse(indexKey.substring(1)));
    }

    private synchronized void setIndexKeys(Key resource, Set<String> newKeys) {
        if (!newKeys.equals(indexKeysByResource.get(resource))) {
            unregister(resource);
            indexKeysByResource.put(resource, newKeys);
            newKeys.forEach(indexKey -> resourcesByIndexKey
                    .computeIfAbsent(indexKey, any -> new HashSet<>())
                    .add(resource));
        }
    }

    private static Stream<String> labelIndexKeys(@Nullable HasMetadata object) {
        return object == null || object.getMetadata().getLabels() == null
                ? Stream.empty()
                : object.getMetadata().getLabels().entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue());
    }
}
