package io.davit.registry.watchcache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A size-bounded cache of objects that cannot be served as their stored bytes. Entries are keyed by object revision
 * and view, so they are never stale. Each holds only its difference from the stored bytes, so that the cache fits
 * all objects of a large list.
 */
public final class RenderCache {

    private static final long DEFAULT_CAPACITY_BYTES =
            Math.max(8L << 20, Runtime.getRuntime().maxMemory() / 16);

    /** The memory overhead of an entry. */
    private static final int OVERHEAD_BYTES = 192;

    /** Each change of a CRD creates new views, which displace the old ones. */
    private static final int MAX_VIEWS = 4;

    private final Cache<CachedObject, List<Rendering>> entries;

    /**
     * @param capacityBytes the maximum size in bytes
     */
    RenderCache(long capacityBytes) {
        this.entries = Caffeine.newBuilder()
                .weakKeys()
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
        List<Rendering> renderings = entries.getIfPresent(object);
        if (renderings != null) {
            for (Rendering rendering : renderings) {
                if (rendering.view().equals(view)) {
                    return Delta.apply(object.json(), rendering.delta());
                }
            }
        }
        return null;
    }

    public void put(CachedObject object, ObjectView view, byte[] rendered) {
        Rendering added = new Rendering(view, Delta.encode(object.json(), rendered));
        entries.asMap()
                .merge(
                        object,
                        List.of(added),
                        (earlier, ignored) -> Stream.concat(
                                        Stream.of(added),
                                        earlier.stream()
                                                .filter(each -> !each.view().equals(view)))
                                .limit(MAX_VIEWS)
                                .toList());
    }

    private static int entrySize(CachedObject object, List<Rendering> renderings) {
        return renderings.stream()
                .mapToInt(each -> OVERHEAD_BYTES + each.delta().length)
                .sum();
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Rendering(ObjectView view, byte[] delta) {}
}
