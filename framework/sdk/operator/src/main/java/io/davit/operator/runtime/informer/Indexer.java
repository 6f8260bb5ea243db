package io.davit.operator.runtime.informer;

import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A store of objects with secondary indexes, like client-go's {@code Indexer}. Reads decode {@linkplain Storage stored} objects outside the lock. */
final class Indexer<T extends HasMetadata> {

    /** @param keysByIndexKey by index key; an immutable set while it has one element, which is the usual case and much smaller */
    private record Index<T>(Function<T, List<String>> indexFunction, Map<String, Set<Key>> keysByIndexKey) {}

    private final Map<String, Index<T>> indexesByName = new HashMap<>();
    private final Map<Key, Supplier<T>> objectsByKey = new HashMap<>();

    /** Adds an index. Must be called while the store is empty. */
    synchronized void addIndex(String name, Function<T, List<String>> indexKeys) {
        indexesByName.putIfAbsent(name, new Index<>(indexKeys, new HashMap<>()));
    }

    @Nullable
    T get(Key key) {
        Supplier<T> stored;
        synchronized (this) {
            stored = objectsByKey.get(key);
        }
        return stored == null ? null : stored.get();
    }

    synchronized List<Key> keys() {
        return List.copyOf(objectsByKey.keySet());
    }

    synchronized int size() {
        return objectsByKey.size();
    }

    List<T> list() {
        List<Supplier<T>> stored;
        synchronized (this) {
            stored = new ArrayList<>(objectsByKey.values());
        }
        return stored.stream().map(Supplier::get).toList();
    }

    /** Returns the objects with the given index key. */
    List<T> find(String index, String indexKey) {
        List<Supplier<T>> stored = new ArrayList<>();
        synchronized (this) {
            keysByIndex(index, indexKey)
                    .forEach(key -> Optional.ofNullable(objectsByKey.get(key)).ifPresent(stored::add));
        }
        return stored.isEmpty() ? List.of() : stored.stream().map(Supplier::get).toList();
    }

    synchronized List<Key> keys(String index, String indexKey) {
        return List.copyOf(keysByIndex(index, indexKey));
    }

    synchronized int count(String index, String indexKey) {
        return keysByIndex(index, indexKey).size();
    }

    /** Returns the index keys that at least one object has. */
    synchronized List<String> indexKeys(String index) {
        Index<T> found = indexesByName.get(index);
        return found == null ? List.of() : List.copyOf(found.keysByIndexKey().keySet());
    }

    void put(T object) {
        putIf(object, () -> object, any -> true);
    }

    /** Stores the object if it satisfies the condition, atomically with respect to {@link #keys()}. */
    synchronized boolean putIf(T object, Supplier<T> stored, Predicate<T> condition) {
        if (!condition.test(object)) {
            return false;
        }
        Key key = Key.of(object);
        remove(key);
        objectsByKey.put(key, stored);
        for (Index<T> index : indexesByName.values()) {
            for (String indexKey : IsolatedCallbacks.computeKeys(index.indexFunction(), object)) {
                index.keysByIndexKey().merge(indexKey, Set.of(key), Indexer::union);
            }
        }
        return true;
    }

    synchronized boolean remove(Key key) {
        return removeIf(key, any -> true);
    }

    /** Removes the object if it exists and satisfies the condition, and returns whether it did. */
    synchronized boolean removeIf(Key key, Predicate<T> condition) {
        T existing = get(key);
        if (existing == null || !condition.test(existing)) {
            return false;
        }
        objectsByKey.remove(key);
        for (Index<T> index : indexesByName.values()) {
            for (String indexKey : IsolatedCallbacks.computeKeys(index.indexFunction(), existing)) {
                index.keysByIndexKey().computeIfPresent(indexKey, (any, keys) -> withoutKey(keys, key));
            }
        }
        return true;
    }

    private Set<Key> keysByIndex(String index, String indexKey) {
        Index<T> found = indexesByName.get(index);
        return found == null ? Set.of() : found.keysByIndexKey().getOrDefault(indexKey, Set.of());
    }

    private static Set<Key> union(Set<Key> keys, Set<Key> more) {
        Set<Key> all = keys.size() == 1 ? new HashSet<>(keys) : keys;
        all.addAll(more);
        return all;
    }

    private static @Nullable Set<Key> withoutKey(Set<Key> keys, Key key) {
        if (keys.size() == 1) {
            return keys.contains(key) ? null : keys;
        }
        keys.remove(key);
        return keys;
    }
}
