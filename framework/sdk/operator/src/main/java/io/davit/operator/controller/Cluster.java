package io.davit.operator.controller;

import io.davit.operator.Events;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.ApiVersionUtil;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Controller}'s access to one cluster. It is thread-safe, but caches and watches can be registered only in
 * {@link Controller#start}. Only Davit implements this interface.
 *
 * <p>A watch maps both the old and the new state of a changed object to keys, and maps every existing object at startup.
 */
public interface Cluster {

    /** Returns the fabric8 client. Its writes fail unless this replica is the leader. */
    KubernetesClient client();

    /** Returns the client for writes and uncached reads. Its writes fail unless this replica is the leader. */
    ClusterClient api();

    /** Returns a recorder whose reporting component is the controller's name. */
    Events events();

    /** Returns the registry for the controller's own meters. Remove gauges {@linkplain #onStop on shutdown}. */
    MeterRegistry meters();

    /** Returns the tags that identify this cluster, if the application has several. */
    Tags meterTags();

    /** Returns the current time, which tests can advance. */
    Instant now();

    /** Returns whether this replica is the leader, and therefore reconciles. */
    boolean isLeading();

    /**
     * Returns the cache of the selected objects in the application's namespaces. Its changes enqueue nothing.
     *
     * @param labelSelector such as {@code app=web}, or empty
     * @param fieldSelector such as {@code metadata.name=default}, or empty
     */
    <T extends HasMetadata> Cache<T> cache(Class<T> kind, String labelSelector, String fieldSelector);

    /** Returns the cache of a kind. Its changes enqueue nothing. */
    default <T extends HasMetadata> Cache<T> cache(Class<T> kind) {
        return cache(kind, "", "");
    }

    /** Returns the cache of a kind, after {@linkplain Cache#addIndex adding an index} to it. */
    default <T extends HasMetadata> Cache<T> indexed(
            Class<T> kind, String index, Function<? super T, List<String>> keys) {
        Cache<T> cache = cache(kind);
        cache.addIndex(index, keys);
        return cache;
    }

    /** Watches the primary kind, which log lines name. Each object enqueues its own key. */
    <T extends HasMetadata> Cache<T> watch(Cache<T> primary);

    /** Like {@link #watch(Cache)}, for all objects of a kind. */
    default <T extends HasMetadata> Cache<T> watch(Class<T> primary) {
        return watch(cache(primary));
    }

    /** Watches a secondary kind. Each object enqueues the key that the function returns, unless that is null. */
    default <T extends HasMetadata> Cache<T> watch(Cache<T> cache, Function<T, @Nullable Key> key) {
        return watchAll(cache, object -> {
            Key mapped = key.apply(object);
            return mapped == null ? List.of() : List.of(mapped);
        });
    }

    /** Like {@link #watch(Cache, Function)}, for all objects of a kind. */
    default <T extends HasMetadata> Cache<T> watch(Class<T> kind, Function<T, @Nullable Key> key) {
        return watch(cache(kind), key);
    }

    /** Watches a secondary kind. Each object enqueues all keys that the function returns. */
    <T extends HasMetadata> Cache<T> watchAll(Cache<T> cache, Function<T, Collection<Key>> keys);

    /** Like {@link #watchAll(Cache, Function)}, for all objects of a kind. */
    default <T extends HasMetadata> Cache<T> watchAll(Class<T> kind, Function<T, Collection<Key>> keys) {
        return watchAll(cache(kind), keys);
    }

    /** Watches a secondary kind. Each object enqueues its controlling owner, if that is of the given kind in any version. */
    default <T extends HasMetadata> Cache<T> watchOwned(Cache<T> cache, Class<? extends HasMetadata> owner) {
        ApiResource owners = ApiResource.of(owner);
        return watchAll(
                cache,
                object -> object.getMetadata().getOwnerReferences().stream()
                        .filter(reference -> Boolean.TRUE.equals(reference.getController())
                                && reference.getKind().equals(owners.kind())
                                && Objects.toString(ApiVersionUtil.trimGroupOrNull(reference.getApiVersion()), "")
                                        .equals(owners.group()))
                        .map(reference -> new Key(
                                owners.namespaced() ? object.getMetadata().getNamespace() : null, reference.getName()))
                        .toList());
    }

    /** Enqueues a key without a watch event. */
    void enqueue(Key key);

    /** Registers a resource to close on shutdown. */
    void onStop(AutoCloseable resource);
}
