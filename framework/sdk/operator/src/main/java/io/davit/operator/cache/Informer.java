package io.davit.operator.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An unshared informer, which its owner starts and closes. It lists and watches one collection, and reconnects until it
 * is closed. Use it for kinds that are known only at run time.
 */
public interface Informer<T extends HasMetadata> extends AutoCloseable {

    /** Starts the informer if necessary. The future completes when the initial list has been delivered. */
    CompletableFuture<Void> start();

    /** Returns the reason why the cache may be stale, or null while the watch is connected. */
    @Nullable
    String problem();

    /** Returns the cached object with this key, or null. */
    @Nullable
    T get(Key key);

    /** Returns all cached objects. */
    List<T> all();

    @Override
    void close();
}
