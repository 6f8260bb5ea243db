package io.davit.operator.runtime.controller;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a {@link Controller} has of one cluster. */
public interface Cluster {

    /** For writes, and for reads that must not be from memory. Its writes fail while another replica is the leader. */
    KubernetesClient client();

    /** The same with the account that all controllers share, for watches that several of them use. */
    KubernetesClient commonClient();

    /** Requests that the client has no method for. */
    ApiClient api();

    EventRecorder events();

    /** Where the controller reports to, beside what is counted of each. */
    Telemetry telemetry();

    /** The present time, which tests move. */
    Instant now();

    /**
     * Watches all objects of a kind; controllers and operators share the watch. Its objects are shared, too: change copies.
     *
     * <p>For an object that its class cannot hold, {@link Watched#get} throws, and lists have a {@linkplain io.davit.operator.runtime.api.Unreadable
     * placeholder}.
     *
     * @param key what a change of an object concerns; null for nothing
     */
    <T extends HasMetadata> Watched<T> watch(Class<T> kind, Function<T, @Nullable Key> key);

    /** The same, where a change concerns any number of keys. */
    <T extends HasMetadata> Watched<T> watchAll(Class<T> kind, Function<T, Collection<Key>> keys);

    /**
     * The watch of a kind, where objects can also be {@linkplain Watched#find found} by an index. Its changes concern nothing.
     *
     * @param keys under which an object is found
     */
    <T extends HasMetadata> Watched<T> indexed(Class<T> kind, String index, Function<T, List<String>> keys);

    /**
     * Watches only some objects of a kind.
     *
     * @param fields a field selector that the API server knows, such as {@code metadata.name=default}
     */
    <T extends HasMetadata> Watched<T> watchSelected(Class<T> kind, String fields, Function<T, @Nullable Key> key);

    /** Has this closed when the application stops. */
    void onStop(AutoCloseable resource);

    /** Has a key reconciled although nothing that is watched changed. */
    void wake(Key key);
}
