package io.davit.network.state;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a {@link NetworkState} in sync with a running cluster. Indexing starts with the first call to {@link #state}.
 */
public final class NetworkInformers {

    private final NetworkState state;
    private final List<WatchedKind<?>> watchedKinds = new ArrayList<>();
    private boolean initialized;

    private NetworkInformers(NetworkState state) {
        this.state = state;
    }

    private record WatchedKind<T extends HasMetadata>(Class<T> kind, Cache<T> cache) {}

    /** Watches all kinds that affect connectivity. Must be called during controller startup. */
    public static NetworkInformers of(Cluster cluster) {
        return of(cluster, NetworkState.KINDS, new NetworkState());
    }

    /**
     * Watches only the given kinds.
     *
     * @param state the store for the objects
     */
    public static NetworkInformers of(Cluster cluster, List<Class<? extends HasMetadata>> kinds, NetworkState state) {
        NetworkInformers network = new NetworkInformers(state);
        kinds.forEach(kind -> network.watch(cluster, kind));
        return network;
    }

    private <T extends HasMetadata> void watch(Cluster cluster, Class<T> kind) {
        Cache<T> objects = cluster.cache(kind);
        watchedKinds.add(new WatchedKind<>(kind, objects));
        objects.onChange(change -> applyChange(kind, change));
    }

    private synchronized <T extends HasMetadata> void applyChange(Class<T> kind, ObjectChange<T> change) {
        if (initialized) {
            if (change.after() == null) {
                state.remove(kind, Key.of(change.object()));
            } else {
                state.put(change.after());
            }
        }
    }

    /** Returns the state, which is kept up to date from now on. */
    public synchronized NetworkState state() {
        if (!initialized) {
            initialized = true;
            watchedKinds.forEach(each -> each.cache().all().forEach(state::put));
        }
        return state;
    }

    /** Returns whether the caches have synced. */
    public boolean hasSynced() {
        return watchedKinds.stream().allMatch(each -> each.cache().isHealthy());
    }
}
