package io.davit.operator.runtime.informer;

import io.davit.operator.runtime.api.ApiClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.LongStream;

/** The shared informer factory of one cluster, with one informer per scope. */
public final class InformerFactory implements AutoCloseable {

    private final ApiClient api;
    private final Map<WatchScope<?>, SharedInformer<?>> feeds;
    private final Map<WatchScope<?>, InformerCache<?>> open = new ConcurrentHashMap<>();

    public InformerFactory(ApiClient api) {
        this(api, new ConcurrentHashMap<>());
    }

    private InformerFactory(ApiClient api, Map<WatchScope<?>, SharedInformer<?>> feeds) {
        this.api = api;
        this.feeds = feeds;
    }

    /**
     * Returns a view for another controller. It shares the informers, and each controller is notified of the others'
     * writes.
     */
    public InformerFactory forAnother() {
        return new InformerFactory(api, feeds);
    }

    /** Returns the cache for a scope, which may not have started yet. */
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> InformerCache<T> of(WatchScope<T> scope) {
        return (InformerCache<T>) open.computeIfAbsent(
                scope,
                any -> new InformerCache<>(
                        (SharedInformer<T>) feeds.computeIfAbsent(scope, none -> new SharedInformer<>(scope, api))));
    }

    /** Returns the cache for a scope, with an index. */
    public <T extends HasMetadata> InformerCache<T> of(
            WatchScope<T> scope, String index, Function<T, List<String>> keys) {
        InformerCache<T> informerCache = of(scope);
        informerCache.index(index, keys);
        return informerCache;
    }

    /** Returns the cache for a scope, with a label index. */
    public <T extends HasMetadata> InformerCache<T> withLabels(WatchScope<T> scope) {
        InformerCache<T> informerCache = of(scope);
        informerCache.indexLabels();
        return informerCache;
    }

    /** Starts the informers that are not running, and blocks until their caches have synced. */
    public void start(Collection<? extends InformerCache<?>> watches, Duration timeout) {
        Map<InformerCache<?>, CompletableFuture<Void>> starting = new LinkedHashMap<>();
        watches.forEach(watched -> starting.put(watched, watched.start()));
        starting.forEach((informerCache, start) -> {
            try {
                start.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while starting the watch of " + informerCache.scope(), e);
            } catch (ExecutionException | TimeoutException e) {
                throw new IllegalStateException(
                        "the watch of %s did not start in %d s: %s"
                                .formatted(
                                        informerCache.scope(),
                                        timeout.toSeconds(),
                                        informerCache.problem().orElse("")),
                        e);
            }
        });
    }

    /** For each watch, the {@code resourceVersion} up to which its changes have been reported. */
    public LongStream revisions() {
        return feeds.values().stream().flatMapToLong(SharedInformer::revisions);
    }

    /** Whether no watch event is in flight. Lists every scope, so it is meant for tests. */
    public boolean matchServer() {
        return feeds.values().stream().allMatch(SharedInformer::matchesServer);
    }

    @Override
    public void close() {
        feeds.values().forEach(SharedInformer::close);
    }
}
