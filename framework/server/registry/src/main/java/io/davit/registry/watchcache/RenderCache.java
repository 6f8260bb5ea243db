package io.davit.registry.watchcache;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A size-bounded LRU cache of objects that cannot be served as their stored bytes. Entries are keyed by object revision
 * and view, so they are never stale.
 */
public final class RenderCache {

    private static final long DEFAULT_CAPACITY_BYTES =
            Math.max(8L << 20, Runtime.getRuntime().maxMemory() / 16);

    /** The memory overhead of an entry. */
    private static final int OVERHEAD_BYTES = 128;

    private final long capacityBytes;
    private final Map<Key, byte[]> entries = new LinkedHashMap<>(64, 0.75f, true);
    private long usedBytes;

    /**
     * @param capacityBytes the maximum size in bytes
     */
    RenderCache(long capacityBytes) {
        this.capacityBytes = capacityBytes;
    }

    /** Creates a cache that is limited to a small fraction of the heap. */
    public static RenderCache create() {
        return new RenderCache(DEFAULT_CAPACITY_BYTES);
    }

    public synchronized byte @Nullable [] get(CachedObject object, ObjectView view) {
        return entries.get(new Key(object, view));
    }

    public synchronized void put(CachedObject object, ObjectView view, byte[] rendered) {
        byte[] before = entries.put(new Key(object, view), rendered);
        usedBytes += entrySize(object, rendered) - (before == null ? 0 : entrySize(object, before));
        Iterator<Map.Entry<Key, byte[]>> oldest = entries.entrySet().iterator();
        while (usedBytes > capacityBytes && oldest.hasNext()) {
            Map.Entry<Key, byte[]> entry = oldest.next();
            usedBytes -= entrySize(entry.getKey().object, entry.getValue());
            oldest.remove();
        }
    }

    /** Includes the stored bytes, because the entry may hold the last reference to a replaced object. */
    private static long entrySize(CachedObject object, byte[] rendered) {
        return OVERHEAD_BYTES + object.size() + rendered.length;
    }

    /** Both components are compared by identity. */
    private record Key(CachedObject object, ObjectView view) {}
}
