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

    /** @param keys by index key; an immutable set while it has one element, which is the usual case and much smaller */
    private record Index<T>(Function<T, List<String>> function, Map<String, Set<Key>> keys) {}

    private final Map<String, Index<T>> indexes = new HashMap<>();
    private final Map<Key, Supplier<T>> objects = new HashMap<>();

    /** Adds an index. Must be called while the store is empty. */
    synchronized void addIndex(String name, Function<T, List<String>> indexKeys) {
        indexes.putIfAbsent(name, new Index<>(indexKeys, new HashMap<>()));
    }

    @Nullable
    T get(Key key) {
        Supplier<T> stored;
        synchronized (this) {
            stored = objects.get(key);
        }
        return stored == null ? null : stored.get();
    }

    synchronized List<Key> keys() {
        return List.copyOf(objects.keySet());
    }

    synchronized int size() {
        return objects.size();
    }

    List<T> list() {
        List<Supplier<T>> stored;
        synchronized (this) {
            stored = new ArrayList<>(objects.values());
        }
        return stored.stream().map(Supplier::get).toList();
    }

    /** Returns the objects with the given index key. */
    List<T> find(String index, String indexKey) {
        List<Supplier<T>> stored = new ArrayList<>();
        synchronized (this) {
            keysByIndex(index, indexKey)
                    .forEach(key -> Optional.ofNullable(objects.get(key)).ifPresent(stored::add));
        }
        return stored.isEmpty() ? List.of() : stored.stream().map(Supplier::get).toList();
    }

    synchronized List<Key> keys(String index, String indexKey) {
        return List.copyOf(keysByIndex(index, indexKey));
    }

    /** Returns the index keys that at least one object has. */
    synchronized List<String> indexKeys(String index) {
        Index<T> found = indexes.get(index);
        return found == null ? List.of() : List.copyOf(found.keys().keySet());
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
        objects.put(key, stored);
        for (Index<T> index : indexes.values()) {
            for (String indexKey : IsolatedCallbacks.computeKeys(index.function(), object)) {
                index.keys().merge(indexKey, Set.of(key), Indexer::union);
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
        objects.remove(key);
        for (Index<T> index : indexes.values()) {
            for (String indexKey : IsolatedCallbacks.computeKeys(index.function(), existing)) {
                index.keys().computeIfPresent(indexKey, (any, keys) -> without(keys, key));
            }
        }
        return true;
    }

    private Set<Key> keysByIndex(String index, String indexKey) {
        Index<T> found = indexes.get(index);
        return found == null ? Set.of() : found.keys().getOrDefault(indexKey, Set.of());
    }

    private static Set<Key> union(Set<Key> keys, Set<Key> more) {
        Set<Key> all = keys.size() == 1 ? new HashSet<>(keys) : keys;
        all.addAll(more);
        return all;
    }

    private static @Nullable Set<Key> without(Set<Key> keys, Key key) {
        if (keys.size() == 1) {
            return keys.contains(key) ? null : keys;
        }
        keys.remove(key);
        return keys;
    }
}
