package io.davit.admission.known;

import io.davit.admission.manifest.Manifest;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.selector.LabelSelector;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A thread-safe store of objects by kind, namespace and name. Callers must not modify the objects. */
public final class KnownObjects {

    public static final GroupVersionKind NAMESPACE = new GroupVersionKind("", "v1", "Namespace");

    /** The end of each message of {@link #unavailable}. */
    public static final String OVER_BUDGET = " exceed the memory budget of the policy cache";

    private final Map<GroupVersionKind, KindStore> storesByKind;
    private final Set<RequiredObjects> evicted;
    private final AtomicInteger evictionCounter;
    private final Function<ReadThrough.Query, List<ObjectNode>> onMiss;

    /**
     * A secondary index on a kind. It is built on first use, so declare it as a constant.
     *
     * @param keys returns the index keys of an object
     */
    public record Index(GroupVersionKind kind, Function<ObjectNode, Set<String>> keys) {}

    public KnownObjects() {
        this.storesByKind = new ConcurrentHashMap<>();
        this.evicted = ConcurrentHashMap.newKeySet();
        this.evictionCounter = new AtomicInteger();
        this.onMiss = _ -> List.of();
    }

    /** Creates a view for {@link ReadThrough}. */
    KnownObjects(KnownObjects cache, Function<ReadThrough.Query, List<ObjectNode>> onMiss) {
        this.storesByKind = cache.storesByKind;
        this.evicted = cache.evicted;
        this.evictionCounter = cache.evictionCounter;
        this.onMiss = onMiss;
    }

    public static KnownObjects of(Collection<ObjectNode> objects) {
        KnownObjects cached = new KnownObjects();
        objects.forEach(cached::put);
        return cached;
    }

    /**
     * @param object must have {@code apiVersion} and {@code kind}
     */
    public void put(ObjectNode object) {
        storeFor(Manifest.kindOf(object)).replace(objectKey(object), object);
    }

    public void remove(ObjectNode object) {
        storeFor(Manifest.kindOf(object)).replace(objectKey(object), null);
    }

    /**
     * @param namespace empty for a cluster-scoped object
     */
    public @Nullable ObjectNode get(GroupVersionKind kind, String namespace, String name) {
        ObjectNode cached = storeFor(kind).objects.get(namespace + "/" + name);
        if (cached != null || name.isEmpty()) {
            return cached;
        }
        return onMiss.apply(new ReadThrough.Query(kind, namespace, name, LabelSelector.everything())).stream()
                .findFirst()
                .orElse(null);
    }

    /** Returns the objects in a namespace that have the labels, sorted by name. */
    List<ObjectNode> select(GroupVersionKind kind, String namespace, LabelSelector labels) {
        List<ObjectNode> cached = in(kind, namespace).stream()
                .filter(each -> labels.matches(Meta.of(each).labels()))
                .toList();
        return cached.isEmpty() ? onMiss.apply(new ReadThrough.Query(kind, namespace, "", labels)) : cached;
    }

    /** Returns the objects in a namespace, sorted by name. */
    public Collection<ObjectNode> in(GroupVersionKind kind, String namespace) {
        // '0' follows '/'
        return storeFor(kind).objects.subMap(namespace + "/", namespace + "0").values();
    }

    /** Returns the objects in all namespaces, sorted by namespace and name. */
    public Collection<ObjectNode> all(GroupVersionKind kind) {
        return Collections.unmodifiableCollection(storeFor(kind).objects.values());
    }

    /** Returns any object of the kind. */
    Optional<ObjectNode> findAny(GroupVersionKind kind) {
        return Optional.ofNullable(storeFor(kind).objects.firstEntry()).map(Map.Entry::getValue);
    }

    public List<ObjectNode> find(Index index, String key) {
        return storeFor(index.kind()).find(index, key);
    }

    /** Returns the namespace. An unknown namespace has only its name label. */
    public ObjectNode namespace(String name) {
        ObjectNode cached = get(NAMESPACE, "", name);
        if (cached != null) {
            return cached;
        }
        ObjectNode assumed = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        assumed.putObject("metadata").put("name", name).putObject("labels").put("kubernetes.io/metadata.name", name);
        return assumed;
    }

    /** Removes objects that still exist. Policies that read them fail until they are {@linkplain #markRestored restored}. */
    void evict(RequiredObjects objects) {
        evicted.add(objects);
        evictionCounter.incrementAndGet();
        (objects.namespace().isEmpty() ? all(objects.kind()) : in(objects.kind(), objects.namespace()))
                .forEach(this::remove);
    }

    void markRestored(RequiredObjects objects) {
        evicted.remove(objects);
    }

    /** Returns the objects that are missing because they do not fit into memory. */
    public Set<RequiredObjects> evicted() {
        return Collections.unmodifiableSet(evicted);
    }

    /** Returns the number of evictions so far. If it changes during a read, the read may have missed objects. */
    public int evictions() {
        return evictionCounter.get();
    }

    /** Returns the error for a policy that reads the objects, or empty if none of them is evicted. */
    public Optional<String> unavailable(RequiredObjects objects) {
        return evicted.isEmpty() || evicted.stream().noneMatch(objects::overlaps)
                ? Optional.empty()
                : Optional.of("the " + objects + OVER_BUDGET);
    }

    private KindStore storeFor(GroupVersionKind kind) {
        return storesByKind.computeIfAbsent(kind, any -> new KindStore());
    }

    private static String objectKey(ObjectNode object) {
        return Meta.of(object).namespace() + "/" + Meta.of(object).name();
    }

    private static final class KindStore {

        private final ConcurrentSkipListMap<String, ObjectNode> objects = new ConcurrentSkipListMap<>();
        private final Map<Index, Map<String, Set<String>>> indexes = new HashMap<>();

        synchronized void replace(String key, @Nullable ObjectNode object) {
            ObjectNode before = object == null ? objects.remove(key) : objects.put(key, object);
            indexes.forEach((index, entries) -> {
                if (before != null) {
                    index.keys()
                            .apply(before)
                            .forEach(each -> entries.computeIfPresent(
                                    each, (any, keys) -> keys.remove(key) && keys.isEmpty() ? null : keys));
                }
                if (object != null) {
                    addToIndex(index, entries, key, object);
                }
            });
        }

        synchronized List<ObjectNode> find(Index index, String key) {
            return indexes.computeIfAbsent(index, this::buildIndex).getOrDefault(key, Set.of()).stream()
                    .map(objects::get)
                    .toList();
        }

        private Map<String, Set<String>> buildIndex(Index index) {
            Map<String, Set<String>> entries = new HashMap<>();
            objects.forEach((key, object) -> addToIndex(index, entries, key, object));
            return entries;
        }

        private static void addToIndex(Index index, Map<String, Set<String>> entries, String key, ObjectNode object) {
            index.keys()
                    .apply(object)
                    .forEach(each -> entries.computeIfAbsent(each, any -> new TreeSet<>())
                            .add(key));
        }
    }
}
