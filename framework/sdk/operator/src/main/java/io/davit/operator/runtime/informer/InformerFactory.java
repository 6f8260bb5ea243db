package io.davit.operator.runtime.informer;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The shared informer factory of one cluster, with one informer per scope. */
public final class InformerFactory implements AutoCloseable {

    private record InformerId(WatchScope<?> scope, boolean sharded) {}

    private final ApiClient api;
    private final @Nullable Predicate<Key> shardFilter;
    private final @Nullable Predicate<Key> objectFilter;
    private final Map<InformerId, SharedInformer<?>> informers;
    private final Map<InformerId, InformerCache<?>> caches = new ConcurrentHashMap<>();

    public InformerFactory(ApiClient api) {
        this(api, null, null, new ConcurrentHashMap<>());
    }

    /** @param shardFilter whether a resource is in one of the shards that this replica caches */
    public InformerFactory(ApiClient api, Predicate<Key> shardFilter) {
        this(api, shardFilter, null, new ConcurrentHashMap<>());
    }

    /** Returns a factory for a target, whose caches hold only the objects that the filter selects. */
    public static InformerFactory forTarget(ApiClient api, Predicate<Key> objectFilter) {
        return new InformerFactory(api, null, objectFilter, new ConcurrentHashMap<>());
    }

    private InformerFactory(
            ApiClient api,
            @Nullable Predicate<Key> shardFilter,
            @Nullable Predicate<Key> objectFilter,
            Map<InformerId, SharedInformer<?>> informers) {
        this.objectFilter = objectFilter;
        this.shardFilter = shardFilter;
        this.api = api;
        this.informers = informers;
    }

    /**
     * Returns a view for another controller. It shares the informers, and each controller is notified of the others'
     * writes.
     */
    public InformerFactory newView() {
        return new InformerFactory(api, shardFilter, objectFilter, informers);
    }

    /** Returns the cache for a scope, which may not have started yet. */
    public <T extends HasMetadata> InformerCache<T> cacheFor(WatchScope<T> scope) {
        return getOrCreateCache(scope, false, any -> true);
    }

    /** Returns the cache of an operator's resources. With sharding, it holds only those in this replica's shards. */
    public <T extends HasMetadata> InformerCache<T> resourceCache(WatchScope<T> scope) {
        return shardedCache(scope, resource -> Optional.of(Key.of(resource)));
    }

    /**
     * Returns the cache of an operator's dependents, indexed by their resources. With sharding, it holds only those
     * whose resource is in this replica's shards, and those without a resource, which any resource may adopt.
     */
    public <T extends HasMetadata> InformerCache<T> dependentCache(
            WatchScope<T> scope, String index, Function<T, Optional<Key>> resourceOf) {
        InformerCache<T> cache = shardedCache(scope, resourceOf);
        cache.addIndex(
                index,
                object -> resourceOf.apply(object).map(Key::toString).stream().toList());
        return cache;
    }

    private <T extends HasMetadata> InformerCache<T> shardedCache(
            WatchScope<T> scope, Function<T, Optional<Key>> resourceOf) {
        Predicate<Key> shards = shardFilter;
        return shards == null
                ? getOrCreateCache(scope, false, any -> true)
                : getOrCreateCache(
                        scope, true, object -> resourceOf.apply(object).stream().allMatch(shards));
    }

    private <T extends HasMetadata> InformerCache<T> getOrCreateCache(
            WatchScope<T> scope, boolean sharded, Predicate<T> filter) {
        return getOrCreateCache(
                scope, sharded, filter, new CompactStorage<>(api, scope.kind().type(), scope.fieldManager()));
    }

    @SuppressWarnings("unchecked")
    private <T extends HasMetadata> InformerCache<T> getOrCreateCache(
            WatchScope<T> scope, boolean sharded, Predicate<T> filter, Storage<T> storage) {
        Predicate<Key> keys = objectFilter;
        Predicate<T> cached = keys == null ? filter : filter.and(object -> keys.test(Key.of(object)));
        return (InformerCache<T>) caches.computeIfAbsent(
                new InformerId(scope, sharded),
                id -> new InformerCache<>(
                        (SharedInformer<T>)
                                informers.computeIfAbsent(id, any -> new SharedInformer<>(scope, api, cached, storage)),
                        keys != null));
    }

    /** Removes the objects of the shards that this replica no longer caches. */
    public void evictShards() {
        shardedInformers().forEach(SharedInformer::evictFilteredOut);
    }

    /** Blocks until the sharded informers have listed their objects again. */
    public void relistShards() throws InterruptedException {
        try {
            CompletableFuture.allOf(
                            shardedInformers().map(SharedInformer::relist).toArray(CompletableFuture[]::new))
                    .get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a relist is retried until it succeeds", e);
        }
    }

    private Stream<SharedInformer<?>> shardedInformers() {
        return informers.entrySet().stream()
                .filter(each -> each.getKey().sharded())
                .map(Map.Entry::getValue);
    }

    /** Returns the cache for a scope, with an index. */
    public <T extends HasMetadata> InformerCache<T> cacheFor(
            WatchScope<T> scope, String index, Function<T, List<String>> keys) {
        InformerCache<T> informerCache = cacheFor(scope);
        informerCache.addIndex(index, keys);
        return informerCache;
    }

    /**
     * Returns a cache for referenced objects. Most objects of a kind are unrelated to an operator, so it reads them on
     * demand. Selections of other kinds than Secrets and ConfigMaps, such as pods, are watched in full: they are small,
     * match many objects, and change often.
     *
     * @param byLabels whether the objects are selected by labels instead of by name
     */
    public <T extends HasMetadata> RelatedCache<T> relatedCache(WatchScope<T> scope, boolean byLabels) {
        Kind<T> kind = scope.kind();
        boolean large = kind.apiVersion().equals("v1")
                && Set.of("secrets", "configmaps").contains(kind.plural());
        if (byLabels && !large) {
            return RelatedCache.of(withLabels(scope));
        }
        InformerCache<PartialObjectMetadata> metadata =
                getOrCreateCache(scope.metadataOnly(), false, any -> true, new MetadataStorage());
        if (byLabels) {
            metadata.addLabelIndex();
        }
        return new OnDemandCache<>(api, scope, metadata);
    }

    /** Returns the cache for a scope, with a label index. */
    public <T extends HasMetadata> InformerCache<T> withLabels(WatchScope<T> scope) {
        InformerCache<T> informerCache = cacheFor(scope);
        informerCache.addLabelIndex();
        return informerCache;
    }

    /** Starts the informers that are not running, and blocks until their caches have synced, except in forbidden namespaces. */
    public void start(Collection<? extends InformerCache<?>> informerCaches, Duration timeout) {
        Map<InformerCache<?>, CompletableFuture<Void>> starting = new LinkedHashMap<>();
        informerCaches.forEach(watched -> starting.put(watched, watched.start()));
        starting.forEach((informerCache, start) -> {
            try {
                if (!api.platform().await(start, timeout)) {
                    throw new TimeoutException();
                }
                start.get();
                if (informerCache.isForbiddenInAllNamespaces()) {
                    throw new IllegalStateException("the watch of %s is forbidden in every namespace: %s"
                            .formatted(
                                    informerCache.scope(),
                                    informerCache.staleReason().orElse("")));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while starting the watch of " + informerCache.scope(), e);
            } catch (ExecutionException | TimeoutException e) {
                throw new IllegalStateException(
                        "the watch of %s did not start in %d s: %s"
                                .formatted(
                                        informerCache.scope(),
                                        timeout.toSeconds(),
                                        informerCache.staleReason().orElse("")),
                        e);
            }
        });
    }

    /** Starts the informers that are not running. The future completes when their caches have synced. */
    public CompletableFuture<Void> startInBackground(Collection<? extends InformerCache<?>> informerCaches) {
        return CompletableFuture.allOf(
                informerCaches.stream().map(InformerCache::start).toArray(CompletableFuture[]::new));
    }

    /** Returns whether the API server denies any watch in this namespace. */
    public boolean isForbidden(String namespace) {
        return informers.values().stream().anyMatch(informer -> informer.isForbidden(namespace));
    }

    /** For each watch, the {@code resourceVersion} up to which its changes have been reported. */
    public LongStream revisions() {
        return informers.values().stream().flatMapToLong(SharedInformer::lastSyncResourceVersions);
    }

    /** Whether no watch event is in flight. Lists every scope, so it is meant for tests. */
    public boolean cachesMatchServer() {
        return informers.values().stream().allMatch(SharedInformer::cacheMatchesServer);
    }

    @Override
    public void close() {
        informers.values().forEach(SharedInformer::close);
    }
}
