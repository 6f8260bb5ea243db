package io.davit.operator.runtime.informer;

import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.runtime.api.ApiClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A shared informer for one {@link WatchScope}. */
final class SharedInformer<T extends HasMetadata> implements AutoCloseable {

    private final WatchScope<T> scope;
    private final Storage<T> storage;

    /** One reflector per namespace, or a single one under the empty name for all namespaces. */
    private final Map<String, Reflector<T>> reflectorsByNamespace = new HashMap<>();

    private final List<Consumer<ObjectChange<T>>> listeners = new CopyOnWriteArrayList<>();

    private final List<Consumer<T>> evictionListeners = new CopyOnWriteArrayList<>();

    private final List<Consumer<Predicate<T>>> listCompletedListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> accessRestoredListeners = new CopyOnWriteArrayList<>();
    private final Map<Function<? super T, List<String>>, String> indexNamesByFunction = new HashMap<>();

    /** @param filter selects the objects to cache */
    SharedInformer(WatchScope<T> scope, ApiClient api, Predicate<T> filter, Storage<T> storage) {
        this.scope = scope;
        this.storage = storage;
        Set<String> namespaces = scope.namespaces().isEmpty() ? Set.of("") : scope.namespaces();
        namespaces.forEach(namespace -> reflectorsByNamespace.put(
                namespace,
                new Reflector<>(
                        api.withCacheFieldManager(scope.fieldManager()),
                        scope.listPath(namespace),
                        scope.kind().type(),
                        filter,
                        object -> api.observed(object, scope.fieldManager()),
                        storage,
                        change -> IsolatedCallbacks.notifyListeners(listeners, change))));
        for (Reflector<T> reflector : reflectorsByNamespace.values()) {
            if (reflectorsByNamespace.size() > 1) {
                reflector.tolerateForbidden(() -> accessRestoredListeners.forEach(Runnable::run));
            }
            reflector.onListCompleted(missing -> listCompletedListeners.forEach(listener ->
                    listener.accept(object -> reflector.equals(reflectorFor(Key.of(object))) && missing.test(object))));
        }
    }

    WatchScope<T> scope() {
        return scope;
    }

    void onChange(Consumer<ObjectChange<T>> listener) {
        listeners.add(listener);
    }

    void onEviction(Consumer<T> listener) {
        evictionListeners.add(listener);
    }

    /** Registers a listener for {@linkplain Reflector#onListCompleted each list}. */
    void onListCompleted(Consumer<Predicate<T>> listener) {
        listCompletedListeners.add(listener);
    }

    /** Removes the objects that the filter no longer selects. */
    void evictFilteredOut() {
        for (Reflector<T> reflector : reflectorsByNamespace.values()) {
            reflector.evictFilteredOut(object -> evictionListeners.forEach(listener -> listener.accept(object)));
        }
    }

    /** Lists again, to add the objects that the filter now selects. */
    CompletableFuture<Void> relist() {
        return CompletableFuture.allOf(
                reflectorsByNamespace.values().stream().map(Reflector::relist).toArray(CompletableFuture[]::new));
    }

    /** Adds an index unless the function has one, and returns its ID. Must be called before the informer starts. */
    synchronized String addIndex(Function<? super T, List<String>> keys) {
        String id = indexNamesByFunction.computeIfAbsent(keys, any -> String.valueOf(indexNamesByFunction.size()));
        reflectorsByNamespace.values().forEach(reflector -> reflector.addIndex(id, keys::apply));
        return id;
    }

    void onAccessRestored(Runnable listener) {
        accessRestoredListeners.add(listener);
    }

    boolean isForbidden(@Nullable String namespace) {
        Reflector<T> reflector = reflectorsByNamespace.get(namespace);
        return reflector != null && reflector.isForbidden();
    }

    boolean isForbiddenInAllNamespaces() {
        return reflectorsByNamespace.values().stream().allMatch(Reflector::isForbidden);
    }

    @Nullable
    T get(Key key) {
        Reflector<T> reflector = reflectorFor(key);
        return reflector == null ? null : reflector.get(key);
    }

    void forEachByIndex(String index, String indexKey, Consumer<T> found) {
        reflectorsByNamespace
                .values()
                .forEach(reflector -> reflector.find(index, indexKey).forEach(found));
    }

    Stream<Key> keys() {
        return reflectorsByNamespace.values().stream().flatMap(reflector -> reflector.keys().stream());
    }

    Stream<Key> keys(String index, String indexKey) {
        return reflectorsByNamespace.values().stream().flatMap(reflector -> reflector.keys(index, indexKey).stream());
    }

    int count(String index, String indexKey) {
        return reflectorsByNamespace.values().stream()
                .mapToInt(reflector -> reflector.count(index, indexKey))
                .sum();
    }

    Stream<String> indexKeys(String index) {
        return reflectorsByNamespace.values().stream().flatMap(reflector -> reflector.indexKeys(index).stream());
    }

    void disableCompression() {
        storage.disableCompression();
    }

    int size() {
        return reflectorsByNamespace.values().stream().mapToInt(Reflector::size).sum();
    }

    /** Returns the last {@code resourceVersion} seen by the watch that covers this key. */
    long lastSyncResourceVersion(Key key) {
        Reflector<T> reflector = reflectorFor(key);
        return reflector == null ? 0 : RecentWrites.parseResourceVersion(reflector.lastSyncResourceVersion());
    }

    /** Returns the last {@code resourceVersion} of each namespace that has synced. */
    LongStream lastSyncResourceVersions() {
        return reflectorsByNamespace.values().stream()
                .map(Reflector::lastSyncResourceVersion)
                .filter(revision -> !revision.isEmpty())
                .mapToLong(RecentWrites::parseResourceVersion);
    }

    boolean cacheMatchesServer() {
        return reflectorsByNamespace.values().stream().allMatch(Reflector::cacheMatchesServer);
    }

    /** Returns the reason why the cache may be stale, if any. A forbidden namespace counts only if all are. */
    Optional<String> staleReason() {
        boolean clusterWide = isForbiddenInAllNamespaces();
        return reflectorsByNamespace.values().stream()
                .filter(reflector -> clusterWide || !reflector.isForbidden())
                .flatMap(reflector -> Stream.ofNullable(reflector.problem()))
                .findFirst();
    }

    /** Returns whether a watch is not current, although it is not known to fail. */
    boolean isSyncing() {
        return reflectorsByNamespace.values().stream()
                .anyMatch(reflector -> reflector.problem() != null && !reflector.isFailing());
    }

    List<WatchFailure> failures() {
        List<WatchFailure> failures = new ArrayList<>();
        reflectorsByNamespace.forEach((namespace, reflector) -> {
            if (reflector.isFailing() && reflector.problem() instanceof String reason) {
                failures.add(new WatchFailure(scope.kind(), namespace, reflector.lastFailureCode(), reason));
            }
        });
        return failures;
    }

    /** Starts the informer if necessary. The future completes when the initial list has been delivered. */
    CompletableFuture<Void> start() {
        return CompletableFuture.allOf(
                reflectorsByNamespace.values().stream().map(Reflector::start).toArray(CompletableFuture[]::new));
    }

    @Override
    public void close() {
        reflectorsByNamespace.values().forEach(Reflector::close);
        storage.close();
    }

    private @Nullable Reflector<T> reflectorFor(Key key) {
        Reflector<T> clusterWide = reflectorsByNamespace.get("");
        return clusterWide != null || key.namespace() == null
                ? clusterWide
                : reflectorsByNamespace.get(key.namespace());
    }
}
