package io.davit.operator.runtime.watch;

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
public final class Watches implements AutoCloseable {

    private final ApiClient api;
    private final Map<Scope<?>, Feed<?>> feeds;
    private final Map<Scope<?>, Watched<?>> open = new ConcurrentHashMap<>();

    public Watches(ApiClient api) {
        this(api, new ConcurrentHashMap<>());
    }

    private Watches(ApiClient api, Map<Scope<?>, Feed<?>> feeds) {
        this.api = api;
        this.feeds = feeds;
    }

    /**
     * Returns a view for another controller. It shares the informers, and each controller is notified of the others'
     * writes.
     */
    public Watches forAnother() {
        return new Watches(api, feeds);
    }

    /** Returns the cache for a scope, which may not have started yet. */
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> Watched<T> of(Scope<T> scope) {
        return (Watched<T>) open.computeIfAbsent(
                scope, any -> new Watched<>((Feed<T>) feeds.computeIfAbsent(scope, none -> new Feed<>(scope, api))));
    }

    /** Returns the cache for a scope, with an index. */
    public <T extends HasMetadata> Watched<T> of(Scope<T> scope, String index, Function<T, List<String>> keys) {
        Watched<T> watched = of(scope);
        watched.index(index, keys);
        return watched;
    }

    /** Returns the cache for a scope, with a label index. */
    public <T extends HasMetadata> Watched<T> withLabels(Scope<T> scope) {
        Watched<T> watched = of(scope);
        watched.indexLabels();
        return watched;
    }

    /** Starts the informers that are not running, and blocks until their caches have synced. */
    public void start(Collection<? extends Watched<?>> watches, Duration timeout) {
        Map<Watched<?>, CompletableFuture<Void>> starting = new LinkedHashMap<>();
        watches.forEach(watched -> starting.put(watched, watched.start()));
        starting.forEach((watched, start) -> {
            try {
                start.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while starting the watch of " + watched.scope(), e);
            } catch (ExecutionException | TimeoutException e) {
                throw new IllegalStateException(
                        "the watch of %s did not start in %d s: %s"
                                .formatted(
                                        watched.scope(),
                                        timeout.toSeconds(),
                                        watched.problem().orElse("")),
                        e);
            }
        });
    }

    /** For each watch, the {@code resourceVersion} up to which its changes have been reported. */
    public LongStream revisions() {
        return feeds.values().stream().flatMapToLong(Feed::revisions);
    }

    /** Whether no watch event is in flight. Lists every scope, so it is meant for tests. */
    public boolean matchServer() {
        return feeds.values().stream().allMatch(Feed::matchesServer);
    }

    @Override
    public void close() {
        feeds.values().forEach(Feed::close);
    }
}
