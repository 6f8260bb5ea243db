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
 * A reverse index from objects to the resources that reference them by name or by labels. It is exact, and a lookup
 * costs one step for each distinct set of label keys, of which a method usually has one.
 *
 * <p>A resource registers before it reads the objects, so that any later change enqueues it.
 */
final class ReferenceIndex {

    private sealed interface Reference {}

    private record ByName(Key object) implements Reference {}

    /** @param namespace null for all */
    private record ByLabels(@Nullable String namespace, Map<String, String> labels) implements Reference {}

    private final Map<Reference, Set<Key>> resourcesByReference = new HashMap<>();
    private final Map<Key, Set<Reference>> referencesByResource = new HashMap<>();
    private final Map<Set<String>, Integer> selectionCountsByLabelKeys = new HashMap<>();

    /** Registers references by name, which replace the resource's earlier ones. */
    void registerNames(Key resource, Key... objects) {
        register(resource, Stream.of(objects).map(ByName::new).collect(Collectors.toUnmodifiableSet()));
    }

    /** Registers a reference to the objects that have all of these labels. A null namespace means all namespaces. */
    void registerLabels(Key resource, @Nullable String namespace, Map<String, String> labels) {
        register(resource, Set.of(new ByLabels(namespace, Map.copyOf(labels))));
    }

    synchronized void unregister(Key resource) {
        for (Reference reference :
                Objects.requireNonNullElse(referencesByResource.remove(resource), Set.<Reference>of())) {
            resourcesByReference.computeIfPresent(reference, (any, referrers) -> {
                referrers.remove(resource);
                return referrers.isEmpty() ? null : referrers;
            });
            if (reference instanceof ByLabels selection) {
                selectionCountsByLabelKeys.computeIfPresent(
                        selection.labels().keySet(), (any, count) -> count == 1 ? null : count - 1);
            }
        }
    }

    /** Returns the resources that reference a changed object by its name, or by its old or new labels. */
    synchronized Set<Key> resourcesAffectedBy(ObjectChange<?> change) {
        Set<Key> affected = resourcesReferencing(Key.of(change.object()));
        Stream.concat(selectionsMatching(change.before()), selectionsMatching(change.after()))
                .forEach(selection -> affected.addAll(resourcesByReference.getOrDefault(selection, Set.of())));
        return affected;
    }

    /** Returns the resources that reference an object by its name. */
    synchronized Set<Key> resourcesReferencing(Key object) {
        return new HashSet<>(resourcesByReference.getOrDefault(new ByName(object), Set.of()));
    }

    /** Returns the objects that a resource references by their names. */
    synchronized Stream<Key> namesRegisteredBy(Key resource) {
        return referencesByResource.getOrDefault(resource, Set.of()).stream()
                .flatMap(reference -> reference instanceof ByName(Key object) ? Stream.of(object) : Stream.empty())
                .sorted(Comparator.comparing(Key::toString));
    }

    /** Returns the labels by which a resource selects objects, if it does. */
    synchronized Stream<Map<String, String>> labelsRegisteredBy(Key resource) {
        return referencesByResource.getOrDefault(resource, Set.of()).stream()
                .flatMap(reference ->
                        reference instanceof ByLabels selection ? Stream.of(selection.labels()) : Stream.empty());
    }

    private synchronized void register(Key resource, Set<Reference> references) {
        if (references.equals(referencesByResource.get(resource))) {
            return;
        }
        unregister(resource);
        referencesByResource.put(resource, references);
        for (Reference reference : references) {
            resourcesByReference
                    .computeIfAbsent(reference, any -> new HashSet<>())
                    .add(resource);
            if (reference instanceof ByLabels selection) {
                selectionCountsByLabelKeys.merge(selection.labels().keySet(), 1, Integer::sum);
            }
        }
    }

    /** Returns the selections with a registered set of label keys that would match the object. */
    private Stream<Reference> selectionsMatching(@Nullable HasMetadata object) {
        if (object == null) {
            return Stream.empty();
        }
        Map<String, String> labels =
                Objects.requireNonNullElse(object.getMetadata().getLabels(), Map.of());
        return selectionCountsByLabelKeys.keySet().stream()
                .filter(labels.keySet()::containsAll)
                .flatMap(keys -> {
                    Map<String, String> selected = new HashMap<>(labels);
                    selected.keySet().retainAll(keys);
                    return Stream.of(
                            new ByLabels(null, selected),
                            new ByLabels(object.getMetadata().getNamespace(), selected));
                });
    }
}
