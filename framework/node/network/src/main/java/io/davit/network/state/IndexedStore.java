package io.davit.network.state;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stores objects of one kind by key, with a secondary index. The cost of an update is proportional to the object's
 * index terms.
 */
final class IndexedStore<T extends HasMetadata> {

    private final Class<T> kind;
    private final Function<T, Set<String>> indexer;
    private final Map<Key, T> objectsByKey = new ConcurrentHashMap<>();
    private final Map<String, Map<Key, T>> index = new ConcurrentHashMap<>();

    /**
     * @param indexer returns an object's index terms
     */
    IndexedStore(Class<T> kind, Function<T, Set<String>> indexer) {
        this.kind = kind;
        this.indexer = indexer;
    }

    synchronized void put(HasMetadata object) {
        T existing = kind.cast(object);
        Key key = Key.of(object);
        removeFromIndex(objectsByKey.put(key, existing), key);
        indexer.apply(existing)
                .forEach(term -> index.computeIfAbsent(term, any -> new ConcurrentHashMap<>())
                        .put(key, existing));
    }

    synchronized void remove(Key key) {
        removeFromIndex(objectsByKey.remove(key), key);
    }

    private void removeFromIndex(@Nullable T object, Key key) {
        if (object == null) {
            return;
        }
        for (String term : indexer.apply(object)) {
            index.computeIfPresent(term, (any, found) -> {
                found.remove(key);
                return found.isEmpty() ? null : found;
            });
        }
    }

    Optional<T> get(Key key) {
        return Optional.ofNullable(objectsByKey.get(key));
    }

    /** Returns the objects with an index term, sorted by namespace and name. */
    List<T> byIndex(String term) {
        return sorted(index.getOrDefault(term, Map.of()).values());
    }

    List<T> all() {
        return sorted(objectsByKey.values());
    }

    private static <T extends HasMetadata> List<T> sorted(Collection<T> objects) {
        return objects.stream().sorted(InformerCache.BY_NAME).toList();
    }
}
