package io.davit.operator.runtime.informer;

import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One controller's view of the informer cache for a {@link WatchScope}. Its own writes are visible immediately and do not
 * trigger its listeners. Cached objects are shared, must not be modified, and have no managed fields. An object that
 * cannot be deserialized is a {@linkplain Unreadable placeholder}.
 *
 * <p>A large cache holds its objects {@linkplain CompactStorage compressed}, so two reads may return different instances.
 */
public final class InformerCache<T extends HasMetadata> {

    /** By namespace, then by name: the order in which methods are given objects. */
    public static final Comparator<HasMetadata> BY_NAME = Comparator.comparing((HasMetadata object) ->
                    Objects.toString(object.getMetadata().getNamespace(), ""))
            .thenComparing(object -> object.getMetadata().getName());

    private static final String LABEL = "label";

    private final SharedInformer<T> sharedInformer;
    private final Map<String, Function<T, List<String>>> indexes = new ConcurrentHashMap<>();
    private final RecentWrites<T> recent;
    private final List<Consumer<ObjectChange<T>>> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean rejectsUnreadable;

    InformerCache(SharedInformer<T> sharedInformer) {
        this.sharedInformer = sharedInformer;
        this.recent = new RecentWrites<>(sharedInformer::revision);
        sharedInformer.onChange(this::report);
        sharedInformer.onList(this::reportMissedDeletions);
        sharedInformer.onEviction(object -> recent.forget(Key.of(object)));
    }

    public WatchScope<T> scope() {
        return sharedInformer.scope();
    }

    /** Registers a listener for subsequent changes that were not written through this view. */
    public void onChange(Consumer<ObjectChange<T>> listener) {
        listeners.add(listener);
    }

    /** Registers a listener for objects that leave the cache because their shard has moved to another replica. */
    public void onEviction(Consumer<T> listener) {
        sharedInformer.onEviction(listener);
    }

    /**
     * Adds an index. Must be called before the informer starts.
     *
     * @param keys the index function
     */
    void index(String name, Function<T, List<String>> keys) {
        indexes.putIfAbsent(name, keys);
        recent.index(name, keys);
        sharedInformer.index(name, keys);
    }

    /** Makes {@link #get} throw for an {@link Unreadable} object, for callers that do not check for placeholders. */
    public void rejectUnreadable() {
        rejectsUnreadable = true;
    }

    /** Never compresses the objects, for callers that scan the cache. Must be called before the informer starts. */
    public void keepDecoded() {
        sharedInformer.keepDecoded();
    }

    public Optional<T> get(Key key) {
        Optional<T> found = newest(key);
        return rejectsUnreadable ? found.map(Unreadable::requireReadable) : found;
    }

    private Optional<T> newest(Key key) {
        return recent.newest(key, sharedInformer.get(key));
    }

    /** Returns the objects with the given index key, sorted by namespace and name. */
    public List<T> find(String index, String indexKey) {
        Map<Key, T> found = new HashMap<>();
        sharedInformer.find(index, indexKey, object -> found.put(Key.of(object), object));
        recent.pending(index, indexKey).forEach(object -> found.put(Key.of(object), object));
        if (found.isEmpty()) {
            return List.of();
        }
        return found.entrySet().stream()
                .flatMap(each -> recent.newest(each.getKey(), each.getValue()).stream())
                .filter(object -> matches(index, indexKey, object))
                .sorted(BY_NAME)
                .toList();
    }

    /** Returns the objects with these labels, sorted by namespace and name. A null namespace means all namespaces. */
    public List<T> labelled(@Nullable String namespace, Map<String, String> labels) {
        Optional<String> narrowest = labels.entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .max(Comparator.naturalOrder());
        List<T> candidates = narrowest.isPresent() ? find(LABEL, narrowest.get()) : all();
        return candidates.stream()
                .filter(object -> namespace == null
                        || namespace.equals(object.getMetadata().getNamespace()))
                .filter(object -> labelsOf(object).entrySet().containsAll(labels.entrySet()))
                .toList();
    }

    /** Returns all objects, sorted by namespace and name. */
    public List<T> all() {
        return Stream.concat(sharedInformer.keys(), recent.pending().map(Key::of))
                .distinct()
                .flatMap(key -> newest(key).stream())
                .sorted(BY_NAME)
                .toList();
    }

    /** Returns the keys that the watch has reported, in the order of {@link #all}, without decoding the objects. */
    public List<Key> keys() {
        return sharedInformer
                .keys()
                .sorted(Comparator.comparing((Key key) -> Objects.toString(key.namespace(), ""))
                        .thenComparing(Key::name))
                .toList();
    }

    /** Returns the index keys of the objects that the watch has reported, without decoding the objects. */
    public Stream<String> indexKeys(String index) {
        return sharedInformer.indexKeys(index).distinct();
    }

    /** Performs a write. The cache then returns the response, and the matching watch event is suppressed. */
    public T write(Key key, Supplier<T> request) {
        recent.begin(key);
        try {
            T answer = request.get();
            recent.wrote(answer);
            return answer;
        } finally {
            recent.end(key).forEach(this::tell);
        }
    }

    /** Records an own write that bypassed {@link #write}, so that the cache returns the response. */
    public void wrote(T object) {
        recent.wrote(object);
    }

    /** Performs a deletion. The cache then omits the object, and the matching watch event is suppressed. */
    public void delete(HasMetadata object, Runnable request) {
        recent.deleted(object);
        try {
            request.run();
        } catch (RuntimeException e) {
            recent.notDeleted(object);
            throw e;
        }
    }

    /** Returns whether the watch has reported all of this controller's writes. */
    public boolean isCaughtUp() {
        return recent.pending().findAny().isEmpty();
    }

    /** Returns whether the cache has synced and the watch is connected. */
    public boolean isHealthy() {
        return problem().isEmpty();
    }

    /** Returns the reason why the cache may be stale, if any. */
    Optional<String> problem() {
        return sharedInformer.problem();
    }

    public int size() {
        return sharedInformer.size();
    }

    CompletableFuture<Void> start() {
        return sharedInformer.start();
    }

    /** Adds the label index that {@link #labelled} uses. */
    void indexLabels() {
        index(
                LABEL,
                object -> labelsOf(object).entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .toList());
    }

    private boolean matches(String index, String indexKey, T object) {
        Function<T, List<String>> keys = indexes.get(index);
        return keys != null && IsolatedCallbacks.keys(keys, object).contains(indexKey);
    }

    private static Map<String, String> labelsOf(HasMetadata object) {
        return object.getMetadata().getLabels() == null
                ? Map.of()
                : object.getMetadata().getLabels();
    }

    /**
     * An object that was created and deleted between two lists causes no watch event. If it was written through this
     * view, the controller has seen it and must be notified.
     */
    private void reportMissedDeletions(Predicate<T> missing) {
        recent.pending().filter(missing).toList().forEach(object -> report(new ObjectChange<>(object, null)));
    }

    private void report(ObjectChange<T> change) {
        if (!recent.holds(change)) {
            tell(change);
        }
    }

    private void tell(ObjectChange<T> change) {
        if (!recent.isKnown(change)) {
            IsolatedCallbacks.tell(listeners, change);
        }
    }
}
