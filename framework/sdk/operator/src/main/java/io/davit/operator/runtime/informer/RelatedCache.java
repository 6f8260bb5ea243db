package io.davit.operator.runtime.informer;

import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The objects of one kind that an operator's resources reference. Each lookup replaces the resource's previous references. */
public interface RelatedCache<T extends HasMetadata> {

    /** Returns the informer cache that reports changes. Its objects may have only metadata. */
    InformerCache<?> informerCache();

    /** Returns those of the named objects that exist. */
    Map<Key, T> getByNames(Key resource, Collection<Key> objects);

    /** Returns the objects with these labels, sorted by namespace and name. A null namespace means all namespaces. */
    List<T> listByLabels(Key resource, @Nullable String namespace, Map<String, String> labels);

    /** Releases the objects that the resource references. */
    default void releaseReferences(Key resource) {}

    /** Returns a view of a cache that holds all objects in full. */
    static <T extends HasMetadata> RelatedCache<T> of(InformerCache<T> cache) {
        return new RelatedCache<>() {

            @Override
            public InformerCache<?> informerCache() {
                return cache;
            }

            @Override
            public Map<Key, T> getByNames(Key resource, Collection<Key> objects) {
                Map<Key, T> found = new HashMap<>();
                objects.forEach(key -> cache.get(key).ifPresent(object -> found.put(key, object)));
                return found;
            }

            @Override
            public List<T> listByLabels(Key resource, @Nullable String namespace, Map<String, String> labels) {
                return cache.labelled(namespace, labels);
            }
        };
    }
}
