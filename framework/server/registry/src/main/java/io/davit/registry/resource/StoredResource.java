package io.davit.registry.resource;

import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.registry.cache.ObjectCache;
import io.davit.storage.Store;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What is stored together: the objects of one resource, whatever the versions (and, for events, the groups) they are served in.
 * Its cache is filled when first asked for.
 */
public final class StoredResource implements AutoCloseable {

    private final Store store;
    private final GroupResource resource;
    private final String prefix;
    private final boolean namespaced;
    private final Map<GroupVersionResource, ServedVersion> served = new ConcurrentHashMap<>();
    private long restarted;
    private volatile @Nullable ObjectCache cache;

    /**
     * @param resource its first name, where it has several
     * @param prefix the key prefix, such as {@code /registry/pods/}
     */
    public StoredResource(Store store, GroupResource resource, String prefix, boolean namespaced) {
        this.store = new TimedStore(store.keeping(resource), resource);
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

    /** The prefix of the keys of a namespace; of all keys for a cluster-scoped resource or an empty namespace. */
    public String under(String namespace) {
        return namespaced && !namespace.isEmpty() ? prefix + namespace + "/" : prefix;
    }

    /** The namespace in a key of this resource; empty for a cluster-scoped resource. */
    public String namespaceOf(String key) {
        return namespaced ? key.substring(prefix.length(), key.lastIndexOf('/')) : "";
    }

    /** From now on, what was served as a version before is served so. */
    public void serve(ServedVersion now) {
        served.put(now.definition().resource(), now);
    }

    ServedVersion current(ServedVersion before) {
        return served.getOrDefault(before.definition().resource(), before);
    }

    /** The cache; the first who asks waits until it is filled. */
    public ObjectCache cache() {
        ObjectCache filled = cache;
        return filled == null ? fill() : filled;
    }

    /** Whether the cache can be had without waiting. */
    public boolean isCached() {
        return cache != null;
    }

    private synchronized ObjectCache fill() {
        ObjectCache filled = cache;
        if (filled == null) {
            filled = ObjectCache.open(store, prefix);
            filled.restart(restarted);
            cache = filled;
        }
        return filled;
    }

    /**
     * Ends all watches, since the objects look different from a revision on. Who resumes from before it is told that its version is too
     * old, and lists again.
     */
    public synchronized void restart(long revision) {
        restarted = revision;
        ObjectCache filled = cache;
        if (filled != null) {
            filled.restart(revision);
        }
    }

    /** Closes when its watchers could learn of every change up to a revision: the objects of a definition go before it does. */
    public void closeAfter(long revision) {
        restart(revision);
        close();
    }

    @Override
    public synchronized void close() {
        ObjectCache filled = cache;
        if (filled != null) {
            filled.close();
            cache = null;
        }
    }
}
