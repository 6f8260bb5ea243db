package io.davit.operator.runtime.informer;

import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A store of objects with secondary indexes, like client-go's {@code Indexer}. */
final class Indexer<T extends HasMetadata> {

    private record Place(String index, String indexKey) {}

    private final Map<String, Function<T, List<String>>> indexes = new HashMap<>();
    private final Map<Key, T> objects = new HashMap<>();
    private final Map<Place, Set<Key>> places = new HashMap<>();

    /** Adds an index. Must be called while the store is empty. */
    synchronized void index(String name, Function<T, List<String>> indexKeys) {
        indexes.putIfAbsent(name, indexKeys);
    }

    synchronized @Nullable T get(Key key) {
        return objects.get(key);
    }

    synchronized List<Key> keys() {
        return List.copyOf(objects.keySet());
    }

    synchronized int size() {
        return objects.size();
    }

    synchronized List<T> all() {
        return List.copyOf(objects.values());
    }

    /** Returns the objects with the given index key. */
    synchronized List<T> find(String index, String indexKey) {
        Set<Key> keys = places.get(new Place(index, indexKey));
        return keys == null
                ? List.of()
                : keys.stream()
                        .flatMap(key -> Stream.ofNullable(objects.get(key)))
                        .toList();
    }

    synchronized List<Key> keys(String index, String indexKey) {
        return List.copyOf(places.getOrDefault(new Place(index, indexKey), Set.of()));
    }

    synchronized void put(T object) {
        Key key = Key.of(object);
        remove(key);
        objects.put(key, object);
        placesOf(object)
                .forEach(place ->
                        places.computeIfAbsent(place, any -> new HashSet<>()).add(key));
    }

    /** Stores the object if it satisfies the condition, atomically with respect to {@link #removeAll}. */
    synchronized boolean putIf(T object, Predicate<T> condition) {
        boolean satisfied = condition.test(object);
        if (satisfied) {
            put(object);
        }
        return satisfied;
    }

    /** Removes and returns the objects that satisfy the condition. */
    synchronized List<T> removeAll(Predicate<T> condition) {
        List<T> removed = objects.values().stream().filter(condition).toList();
        removed.forEach(object -> remove(Key.of(object)));
        return removed;
    }

    synchronized boolean remove(Key key) {
        return removeIf(key, any -> true);
    }

    /** Removes the object if it exists and satisfies the condition, and returns whether it did. */
    synchronized boolean removeIf(Key key, Predicate<T> condition) {
        T present = objects.get(key);
        if (present == null || !condition.test(present)) {
            return false;
        }
        objects.remove(key);
        placesOf(present)
                .forEach(place -> places.computeIfPresent(place, (any, keys) -> {
                    keys.remove(key);
                    return keys.isEmpty() ? null : keys;
                }));
        return true;
    }

    private Set<Place> placesOf(T object) {
        Set<Place> found = new HashSet<>();
        indexes.forEach((index, indexKeys) ->
                IsolatedCallbacks.keys(indexKeys, object).forEach(indexKey -> found.add(new Place(index, indexKey))));
        return found;
    }
}
