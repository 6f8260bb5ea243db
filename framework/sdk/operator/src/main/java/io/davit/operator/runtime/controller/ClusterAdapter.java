package io.davit.operator.runtime.controller;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements the deprecated {@link Cluster} with the public one. */
@Deprecated
final class ClusterAdapter implements Cluster {

    private final RunningController cluster;
    private final Set<String> indexNames = new HashSet<>();

    ClusterAdapter(RunningController cluster) {
        this.cluster = cluster;
    }

    @Override
    public KubernetesClient client() {
        return cluster.client();
    }

    @Override
    public KubernetesClient commonClient() {
        return cluster.commonClient();
    }

    @Override
    public ApiClient api() {
        return cluster.runtime().api();
    }

    @Override
    public EventRecorder events() {
        return cluster.runtime().eventRecorder();
    }

    @Override
    public Telemetry telemetry() {
        return cluster.runtime().telemetry();
    }

    @Override
    public Instant now() {
        return cluster.now();
    }

    @Override
    public <T extends HasMetadata> InformerCache<T> watch(Class<T> kind, Function<T, @Nullable Key> key) {
        return watchSelected(kind, "", key);
    }

    @Override
    public <T extends HasMetadata> InformerCache<T> watchAll(Class<T> kind, Function<T, Collection<Key>> keys) {
        return (InformerCache<T>) cluster.watchAll(
                kind,
                object -> keys.apply(object).stream()
                        .map(ClusterAdapter::toCacheKey)
                        .toList());
    }

    @Override
    public <T extends HasMetadata> InformerCache<T> watchSelected(
            Class<T> kind, String fields, Function<T, @Nullable Key> key) {
        return (InformerCache<T>) cluster.watchAll(
                cluster.cache(kind, "", fields),
                object -> Stream.ofNullable(key.apply(object))
                        .map(ClusterAdapter::toCacheKey)
                        .toList());
    }

    @Override
    public void onStop(AutoCloseable resource) {
        cluster.onStop(resource);
    }

    @Override
    public boolean isLeading() {
        return cluster.isLeading();
    }

    @Override
    public void addStartupCheck(Supplier<Optional<String>> missing) {
        cluster.addStartupCheck(missing);
    }

    @Override
    public void wake(Key key) {
        cluster.enqueue(toCacheKey(key));
    }

    /** Ignores a repeated index name, which the public API rejects. */
    @Override
    public <T extends HasMetadata> InformerCache<T> indexed(
            Class<T> kind, String index, Function<T, List<String>> keys) {
        return (InformerCache<T>)
                (indexNames.add(kind.getName() + "/" + index)
                        ? cluster.indexed(kind, index, keys)
                        : cluster.cache(kind));
    }

    private static io.davit.operator.cache.Key toCacheKey(Key key) {
        return new io.davit.operator.cache.Key(key.namespace(), key.name());
    }
}
