package io.davit.operator.runtime.informer;

import io.davit.operator.Waiting;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.runtime.api.Unreadable;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.Collections;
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
public final class InformerCache<T extends HasMetadata> implements Cache<T> {

    /** By namespace, then by name: the order in which methods are given objects. */
    public static final Comparator<HasMetadata> BY_NAME = Comparator.comparing((HasMetadata object) ->
                    Objects.toString(object.getMetadata().getNamespace(), ""))
            .thenComparing(object -> object.getMetadata().getName());

    private static final String LABEL_INDEX_NAME = "label";

    private final SharedInformer<T> sharedInformer;
    private final boolean inTarget;
    private final Map<String, Index<T>> indexes = new ConcurrentHashMap<>();
    private final RecentWrites<T> recentWrites;
    private final List<Consumer<ObjectChange<T>>> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean strictReadsEnabled;
    private volatile boolean started;

    /** @param id identifies the index in the shared informer, where names of different controllers could collide */
    private record Index<T>(String id, Function<? super T, List<String>> keys) {}

    InformerCache(SharedInformer<T> sharedInformer, boolean inTarget) {
        this.inTarget = inTarget;
        this.sharedInformer = sharedInformer;
        this.recentWrites = new RecentWrites<>(sharedInformer::lastSyncResourceVersion);
        sharedInformer.onChange(this::handleChange);
        sharedInformer.onListCompleted(this::reportMissedDeletions);
        sharedInformer.onEviction(object -> recentWrites.forget(Key.of(object)));
    }

    public WatchScope<T> scope() {
        return sharedInformer.scope();
    }

    @Override
    public void onChange(Consumer<ObjectChange<T>> listener) {
        listeners.add(listener);
    }

    /** Registers a listener for objects that leave the cache because their shard has moved to another replica. */
    public void onEviction(Consumer<T> listener) {
        sharedInformer.onEviction(listener);
    }

    /** Registers a listener that is called when a {@linkplain #isForbidden forbidden} namespace has synced. */
    public void onAccessRestored(Runnable listener) {
        sharedInformer.onAccessRestored(listener);
    }

    @Override
    public boolean isForbidden(@Nullable String namespace) {
        return sharedInformer.isForbidden(namespace);
    }

    boolean isForbiddenInAllNamespaces() {
        return sharedInformer.isForbiddenInAllNamespaces();
    }

    @Override
    public Class<T> type() {
        return scope().kind().type();
    }

    @Override
    public void addIndex(String name, Function<? super T, List<String>> keys) {
        if (started) {
            throw new IllegalStateException("add the index %s of %s in Controller.start".formatted(name, scope()));
        }
        Index<T> index = indexes.computeIfAbsent(name, any -> new Index<>(sharedInformer.addIndex(keys), keys));
        // A capturing lambda is a new instance each time that the same code adds it.
        if (index.keys().getClass() != keys.getClass()) {
            throw new IllegalArgumentException("%s already have another index named %s".formatted(scope(), name));
        }
        recentWrites.addIndex(name, index.keys()::apply);
    }

    private Index<T> requireIndex(String name) {
        Index<T> index = indexes.get(name);
        if (index == null) {
            throw new IllegalArgumentException("%s have no index named %s".formatted(scope(), name));
        }
        return index;
    }

    /** Makes {@link #get} throw as {@link Cache} specifies. Annotated operators check for those cases themselves. */
    public void enableStrictReads() {
        strictReadsEnabled = true;
    }

    /** Never compresses the objects, for callers that scan the cache. Must be called before the informer starts. */
    public void keepDecoded() {
        sharedInformer.disableCompression();
    }

    @Override
    public Optional<T> get(Key key) {
        return strictReadsEnabled ? getOrPlaceholder(key).map(Unreadable::requireReadable) : getLatest(key);
    }

    @Override
    public Optional<T> getOrPlaceholder(Key key) {
        if (isForbidden(key.namespace())) {
            throw new KubernetesClientException(
                    "the watch of %s is forbidden in namespace %s"
                            .formatted(scope().kind().plural(), key.namespace()),
                    403,
                    null);
        }
        return getLatest(key);
    }

    private Optional<T> getLatest(Key key) {
        return recentWrites.getLatest(key, sharedInformer.get(key));
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public List<T> find(String index, String indexKey) {
        Map<Key, T> found = new HashMap<>();
        sharedInformer.forEachByIndex(requireIndex(index).id(), indexKey, object -> found.put(Key.of(object), object));
        recentWrites.unobservedWrites(index, indexKey).forEach(object -> found.put(Key.of(object), object));
        if (found.isEmpty()) {
            return List.of();
        }
        List<T> matching = new ArrayList<>(found.size());
        // Only a write since the lookup can have other index keys.
        found.forEach((key, indexed) -> recentWrites
                .getLatest(key, indexed)
                .filter(newest -> newest == indexed || hasIndexKey(index, indexKey, newest))
                .ifPresent(matching::add));
        matching.sort(BY_NAME);
        return Collections.unmodifiableList(matching);
    }

    /** Returns the objects with these labels, sorted by namespace and name. A null namespace means all namespaces. */
    public List<T> labelled(@Nullable String namespace, Map<String, String> labels) {
        return candidatesWith(labels)
                .filter(key -> namespace == null || namespace.equals(key.namespace()))
                .distinct()
                .flatMap(key -> getLatest(key).stream())
                .filter(object -> labelsOf(object).entrySet().containsAll(labels.entrySet()))
                .sorted(BY_NAME)
                .toList();
    }

    /** Returns the objects that have the rarest of the labels, without decoding them. */
    private Stream<Key> candidatesWith(Map<String, String> labels) {
        if (labels.isEmpty()) {
            return Stream.concat(recentWrites.unobservedWrites().map(Key::of), sharedInformer.keys());
        }
        String index = requireIndex(LABEL_INDEX_NAME).id();
        String rarest = labels.entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .min(Comparator.comparingInt(label -> sharedInformer.count(index, label)))
                .orElseThrow();
        return Stream.concat(
                recentWrites.unobservedWrites(LABEL_INDEX_NAME, rarest).map(Key::of),
                sharedInformer.keys(index, rarest));
    }

    @Override
    public List<T> all() {
        return Stream.concat(
                        sharedInformer.keys(), recentWrites.unobservedWrites().map(Key::of))
                .distinct()
                .flatMap(key -> getLatest(key).stream())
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
        return sharedInformer.indexKeys(requireIndex(index).id()).distinct();
    }

    @Override
    public T write(Key key, Supplier<T> request) {
        recentWrites.beginWrite(key);
        try {
            T response = request.get();
            wrote(response);
            return response;
        } finally {
            recentWrites.endWrite(key).forEach(this::notifyListeners);
        }
    }

    @Override
    public void wrote(T object) {
        if (strictReadsEnabled) {
            object.getMetadata().setManagedFields(null);
        }
        recentWrites.recordWrite(object);
    }

    @Override
    public void delete(HasMetadata object, Runnable request) {
        recentWrites.recordDelete(object);
        try {
            request.run();
        } catch (RuntimeException e) {
            recentWrites.undoRecordedDelete(object);
            throw e;
        }
    }

    /** Returns whether the watch has reported all of this controller's writes, except where it is forbidden. */
    public boolean isCaughtUp() {
        return recentWrites
                .unobservedWrites()
                .allMatch(object ->
                        sharedInformer.isForbidden(object.getMetadata().getNamespace()));
    }

    @Override
    public boolean isHealthy() {
        return staleReason().isEmpty();
    }

    /** Returns the reason why the cache may be stale, if any. */
    Optional<String> staleReason() {
        return sharedInformer.staleReason();
    }

    /** Returns whether a watch is not current, although it is not known to fail. */
    public boolean isSyncing() {
        return sharedInformer.isSyncing();
    }

    /** Returns the watches that keep failing. */
    public List<WatchFailure> failures() {
        return sharedInformer.failures();
    }

    /**
     * Keeps a reader from mistaking objects that a failing watch hides for absent ones.
     *
     * @param namespace null for all
     * @throws Waiting if the cache is {@linkplain InformerFactory#forTarget that of a target}, and its watch keeps failing
     */
    public void requireKnown(@Nullable String namespace) {
        if (!inTarget) {
            return;
        }
        for (WatchFailure failure : failures()) {
            if (failure.hidesObjects() && failure.affects(namespace)) {
                throw new Waiting(
                        "KindUnavailable",
                        "the operator cannot watch %s: %s"
                                .formatted(failure.kind().plural(), failure.reason()));
            }
        }
    }

    @Override
    public int size() {
        return sharedInformer.size();
    }

    CompletableFuture<Void> start() {
        started = true;
        return sharedInformer.start();
    }

    /** Adds the label index that {@link #labelled} uses. */
    void addLabelIndex() {
        addIndex(
                LABEL_INDEX_NAME,
                object -> labelsOf(object).entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .toList());
    }

    private boolean hasIndexKey(String index, String indexKey, T object) {
        return IsolatedCallbacks.computeKeys(requireIndex(index).keys(), object).contains(indexKey);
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
        recentWrites
                .unobservedWrites()
                .filter(missing)
                .toList()
                .forEach(object -> handleChange(new ObjectChange<>(object, null)));
    }

    private void handleChange(ObjectChange<T> change) {
        if (!recentWrites.deferIfWriteInFlight(change)) {
            notifyListeners(change);
        }
    }

    private void notifyListeners(ObjectChange<T> change) {
        if (!recentWrites.isAlreadyObserved(change)) {
            IsolatedCallbacks.notifyListeners(listeners, change);
        }
    }
}
