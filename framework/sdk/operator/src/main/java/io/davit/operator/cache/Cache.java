package io.davit.operator.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One controller's view of a shared informer's cache. Reads send no request. It is thread-safe.
 *
 * <p>Cached objects are shared, so modify only copies. They have no managed fields. An object that its class cannot
 * represent is a placeholder with the metadata and the readable fields; {@code ClusterClient.readError} identifies it.
 */
public interface Cache<T extends HasMetadata> {

    /** Returns the class of the objects. */
    Class<T> type();

    /**
     * Returns an object, or empty if it does not exist.
     *
     * @throws KubernetesClientException if it is a placeholder, or its namespace {@linkplain #isForbidden is forbidden}
     */
    Optional<T> get(Key key);

    /** Like {@link #get}, but also returns a placeholder. */
    Optional<T> getOrPlaceholder(Key key);

    /** Returns all objects, including placeholders, sorted by namespace and name. */
    List<T> all();

    /** Returns whether the cache has synced and the watch is connected, except in forbidden namespaces. */
    boolean isHealthy();

    /** Returns the number of objects. */
    int size();

    /**
     * Adds an index for {@link #find}. Call it while the controller starts.
     *
     * @param name unique within the controller
     * @param keys a pure function; controllers that pass the same instance share the index's memory
     */
    void addIndex(String name, Function<? super T, List<String>> keys);

    /**
     * Returns the objects with an index key, including placeholders, sorted by namespace and name.
     *
     * @throws IllegalArgumentException if this controller has not added the index
     */
    List<T> find(String index, String indexKey);

    /**
     * Returns whether this is one of the configured namespaces, and the API server denies its watch. Its objects are then
     * stale or missing in {@link #all} and {@link #find}.
     */
    boolean isForbidden(@Nullable String namespace);

    /** Adds a listener for changes that were not written through this view. It runs on the informer's thread and must not block. */
    void onChange(Consumer<ObjectChange<T>> listener);

    /** Performs a write. The cache then returns the response, and the matching watch event is suppressed. */
    T write(Key key, Supplier<T> request);

    /** Records the response to a write that bypassed {@link #write}, so that the cache returns it. */
    void wrote(T object);

    /** Performs a deletion. The cache then omits the object, and the matching watch event is suppressed. */
    void delete(HasMetadata object, Runnable request);
}
