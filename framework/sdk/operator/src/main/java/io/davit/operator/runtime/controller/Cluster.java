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
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Controller}'s access to one cluster.
 *
 * @deprecated use {@link io.davit.operator.controller.Cluster}
 */
@Deprecated
public interface Cluster {

    /** Returns the client for writes and uncached reads. Its writes fail unless this replica is the leader. */
    KubernetesClient client();

    /** Returns the client with the credentials that all controllers share, for shared watches. */
    KubernetesClient commonClient();

    /** Returns the client for requests that fabric8 does not offer. */
    ApiClient api();

    EventRecorder events();

    /** Returns the registries for the controller's own metrics and observations. */
    Telemetry telemetry();

    /** Returns the current time, which tests can advance. */
    Instant now();

    /**
     * Watches all objects of a kind through a shared informer. The cached objects are shared too, so modify only
     * copies.
     *
     * <p>For an object that cannot be deserialized, {@link InformerCache#get} throws and lists contain a {@linkplain
     * io.davit.operator.runtime.api.Unreadable placeholder}.
     *
     * @param key maps a changed object to the key to enqueue, or to null for none
     */
    <T extends HasMetadata> InformerCache<T> watch(Class<T> kind, Function<T, @Nullable Key> key);

    /** Like {@code watch}, but maps a changed object to any number of keys. */
    <T extends HasMetadata> InformerCache<T> watchAll(Class<T> kind, Function<T, Collection<Key>> keys);

    /**
     * Returns the cache of a kind with an index for {@linkplain InformerCache#find lookups}. Its changes enqueue nothing.
     *
     * @param keys the index function
     */
    <T extends HasMetadata> InformerCache<T> indexed(Class<T> kind, String index, Function<T, List<String>> keys);

    /**
     * Watches the objects of a kind that match a field selector.
     *
     * @param fields a field selector that the API server supports, such as {@code metadata.name=default}
     */
    <T extends HasMetadata> InformerCache<T> watchSelected(
            Class<T> kind, String fields, Function<T, @Nullable Key> key);

    /** Registers a resource to close on shutdown. */
    void onStop(AutoCloseable resource);

    /** Returns whether this replica is the leader, and therefore reconciles. */
    default boolean isLeading() {
        return true;
    }

    /**
     * Registers a check for objects that the controller creates in a new cluster. A control plane that runs the
     * controller is not ready until the check passes. Other applications do not evaluate it.
     *
     * @param missing describes what does not exist yet, or returns empty
     */
    default void addStartupCheck(Supplier<Optional<String>> missing) {}

    /** Enqueues a key without a watch event. */
    void wake(Key key);
}
