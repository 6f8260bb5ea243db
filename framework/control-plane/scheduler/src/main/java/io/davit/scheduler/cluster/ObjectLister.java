package io.davit.scheduler.cluster;

import static java.util.stream.Collectors.toMap;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A lister for objects of one kind. */
public interface ObjectLister<T extends HasMetadata> {

    Optional<T> get(Key key);

    List<T> all();

    /** Returns a lister backed by an informer cache. */
    static <T extends HasMetadata> ObjectLister<T> of(Cache<T> objects) {
        return new ObjectLister<>() {
            @Override
            public Optional<T> get(Key key) {
                return objects.get(key);
            }

            @Override
            public List<T> all() {
                return objects.all();
            }
        };
    }

    /** Returns a lister over a fixed collection. */
    static <T extends HasMetadata> ObjectLister<T> of(Collection<T> objects) {
        Map<Key, T> byKey = objects.stream().collect(toMap(Key::of, Function.identity()));
        return new ObjectLister<>() {
            @Override
            public Optional<T> get(Key key) {
                return Optional.ofNullable(byKey.get(key));
            }

            @Override
            public List<T> all() {
                return List.copyOf(objects);
            }
        };
    }
}
