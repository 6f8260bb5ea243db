package io.davit.operator.runtime.reconcile.related;

import io.davit.operator.Selection;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the objects for the {@link Selection#referringTo} of one method, and the resources that their changes concern. */
final class Referrers {
    private record IndexId(Class<?> reader, boolean namespacedTargets) {}

    private final Class<?> operatorClass;
    private final InformerCache<?> cache;
    private final Map<IndexId, ReferrerIndex> indexes = new ConcurrentHashMap<>();
    private final ReferenceIndex resourcesByTarget = new ReferenceIndex();

    Referrers(Class<?> operatorClass, InformerCache<?> cache) {
        this.operatorClass = operatorClass;
        this.cache = cache;
    }

    /** Returns the objects, and registers the resource for their changes. */
    @SuppressWarnings("unchecked") // the cache has objects of the selection's type
    List<HasMetadata> find(Key resource, Selection.Reference<?> reference, String method) {
        Key target = new Key(reference.target().namespace(), reference.target().name());
        ReferrerIndex index =
                indexes.computeIfAbsent(new IndexId(reference.reader().getClass(), target.namespace() != null), id -> {
                    requireIndexable(id.reader(), method);
                    return new ReferrerIndex(cache, (Function<Object, ?>) reference.reader(), id.namespacedTargets());
                });
        resourcesByTarget.registerNames(resource, target);
        return index.find(target);
    }

    /** Updates the indexes, and returns the resources whose selection had or has the object. */
    Stream<Key> onChange(Key object) {
        return indexes.values().stream()
                .flatMap(index -> index.update(object).stream())
                .flatMap(target -> resourcesByTarget.resourcesReferencing(target).stream());
    }

    /** Returns the objects that refer to the target of the resource's last selection. */
    Stream<Key> keysFor(Key resource) {
        return resourcesByTarget
                .namesRegisteredBy(resource)
                .flatMap(target -> indexes.values().stream().flatMap(index -> index.referrersOf(target).stream()));
    }

    void release(Key resource) {
        resourcesByTarget.unregister(resource);
    }

    /** The fields of a lambda are the variables that it captures. */
    private void requireIndexable(Class<?> reader, String method) {
        if (cache.type() == PartialObjectMetadata.class) {
            throw new InvalidResultException(
                    "%s selects %s by reference, but only their metadata is cached; select them by label"
                            .formatted(method, cache.scope().kind().plural()));
        }
        if (Stream.of(reader.getDeclaredFields())
                .anyMatch(field -> !Modifier.isStatic(field.getModifiers())
                        && !field.getType().isAssignableFrom(operatorClass))) {
            throw new InvalidResultException(
                    method
                            + " reads references with a function that captures a variable; use only its argument, because all resources share the index");
        }
    }
}
