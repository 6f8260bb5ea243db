package io.davit.registry.resource;

import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.registry.memory.ObjectMemory;
import io.davit.registry.watchcache.WatchCache;
import io.davit.storage.Store;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The storage of one resource, shared by all its served versions (and, for Events, groups). Its watch cache is filled
 * on first use.
 */
public final class StoredResource implements AutoCloseable {

    private final Store store;
    private final ObjectMemory memory;
    private final GroupResource resource;
    private final String prefix;
    private final boolean namespaced;
    private final Map<GroupVersionResource, ServedVersion> servedVersions = new ConcurrentHashMap<>();
    private long minWatchRevision;
    private volatile @Nullable WatchCache cache;

    /**
     * @param resource the primary name, if the resource has several
     * @param prefix the key prefix, such as {@code /registry/pods/}
     */
    public StoredResource(Store store, ObjectMemory memory, GroupResource resource, String prefix, boolean namespaced) {
        this.store = new TimedStore(store.keeping(resource), resource);
        this.memory = memory;
        this.resource = resource;
        this.prefix = prefix;
        this.namespaced = namespaced;
    }

    public GroupResource resource() {
        return resource;
    }

    public String prefix() {
        return prefix;
    }

    public boolean namespaced() {
        return namespaced;
    }

    public Store store() {
        return store;
    }

    public String key(String namespace, String name) {
        return namespaced ? prefix + namespace + "/" + name : prefix + name;
    }

    /**
     * Returns the key prefix of a namespace, or of all objects if the resource is cluster-scoped or the namespace is
     * empty.
     */
    public String keyPrefix(String namespace) {
        return namespaced && !namespace.isEmpty() ? prefix + namespace + "/" : prefix;
    }

    /** The namespace in a key of this resource; empty for a cluster-scoped resource. */
    public String namespaceOf(String key) {
        // Another program may have written a key without a namespace.
        return namespaced ? key.substring(prefix.length(), Math.max(prefix.length(), key.lastIndexOf('/'))) : "";
    }

    /** Registers the current instance of a served version, replacing the previous one. */
    public void registerVersion(ServedVersion version) {
        servedVersions.put(version.definition().resource(), version);
    }

    ServedVersion latestInstanceOf(ServedVersion before) {
        return servedVersions.getOrDefault(before.definition().resource(), before);
    }

    /** Returns the watch cache. The first call blocks until it is filled. */
    public WatchCache cache() {
        WatchCache filled = cache;
        return filled == null ? loadCache() : filled;
    }

    /** Returns whether the cache is available without blocking. */
    public boolean isCached() {
        return cache != null;
    }

    private synchronized WatchCache loadCache() {
        WatchCache filled = cache;
        if (filled == null) {
            filled = WatchCache.open(store, prefix, memory.openAccount(this::namespaceOf));
            filled.restartWatches(minWatchRevision);
            cache = filled;
        }
        return filled;
    }

    /**
     * Ends all watches, because objects are rendered differently from the given revision on. Clients that resume from
     * an earlier resourceVersion get a "too old" error and relist.
     */
    public synchronized void restartWatches(long revision) {
        minWatchRevision = revision;
        WatchCache filled = cache;
        if (filled != null) {
            filled.restartWatches(revision);
        }
    }

    /**
     * Closes once watchers can see all changes up to a revision, so that they see the deletion of a CRD's objects
     * first.
     */
    public void closeAfterRevision(long revision) {
        restartWatches(revision);
        close();
    }

    @Override
    public synchronized void close() {
        WatchCache filled = cache;
        if (filled != null) {
            filled.close();
            cache = null;
        }
    }
}
