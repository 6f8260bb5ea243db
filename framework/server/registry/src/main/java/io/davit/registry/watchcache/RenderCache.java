package io.davit.registry.watchcache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.jspecify.annotations.Nullable;

/**
 * A size-bounded cache of objects that cannot be served as their stored bytes. Entries are keyed by object revision
 * and view, so they are never stale.
 */
public final class RenderCache {

    private static final long DEFAULT_CAPACITY_BYTES =
            Math.max(8L << 20, Runtime.getRuntime().maxMemory() / 16);

    /** The memory overhead of an entry. */
    private static final int OVERHEAD_BYTES = 128;

    private final Cache<Key, byte[]> entries;

    /**
     * @param capacityBytes the maximum size in bytes
     */
    RenderCache(long capacityBytes) {
        this.entries = Caffeine.newBuilder()
                .maximumWeight(capacityBytes)
                .weigher(RenderCache::entrySize)
                .executor(Runnable::run)
                .build();
    }

    /** Creates a cache that is limited to a small fraction of the heap. */
    public static RenderCache create() {
        return new RenderCache(DEFAULT_CAPACITY_BYTES);
    }

    public byte @Nullable [] get(CachedObject object, ObjectView view) {
        return entries.getIfPresent(new Key(object, view));
    }

    public void put(CachedObject object, ObjectView view, byte[] rendered) {
        entries.put(new Key(object, view), rendered);
    }

    /** Includes the stored bytes, because the entry may hold the last reference to a replaced object. */
    private static int entrySize(Key key, byte[] rendered) {
        return OVERHEAD_BYTES + key.object().size() + rendered.length;
    }

    /** Both components are compared by identity. */
    private record Key(CachedObject object, ObjectView view) {}
}
