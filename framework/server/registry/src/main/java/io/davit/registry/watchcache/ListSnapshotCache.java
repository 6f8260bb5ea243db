package io.davit.registry.watchcache;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Retains the snapshots of paginated lists in progress, so that later pages need not read the store's history. Each
 * snapshot retains replaced objects, so only a few are kept, for at most the store's default history window and while
 * little has changed. Evicted snapshots are read from the store.
 */
final class ListSnapshotCache {

    private static final int MAX_SNAPSHOTS = 16;
    private static final long RETENTION_NANOS = Duration.ofMinutes(5).toNanos();

    /** The maximum size of the replaced objects that snapshots retain. */
    private static final long MAX_SUPERSEDED_BYTES =
            Math.max(8L << 20, Runtime.getRuntime().maxMemory() / 16);

    private final Map<Long, CachedSnapshot> snapshots = new LinkedHashMap<>();

    private long supersededBytes;

    synchronized void put(long revision, SortedObjects objects) {
        evictExpired();
        snapshots.putIfAbsent(revision, new CachedSnapshot(objects, System.nanoTime(), supersededBytes));
        if (snapshots.size() > MAX_SNAPSHOTS) {
            snapshots.remove(snapshots.keySet().iterator().next());
        }
    }

    /** Records that an object of the given size was replaced or deleted. */
    synchronized void recordSupersededBytes(long bytes) {
        supersededBytes += bytes;
        if (!snapshots.isEmpty()) {
            evictExpired();
        }
    }

    private void evictExpired() {
        long now = System.nanoTime();
        snapshots
                .values()
                .removeIf(cached -> now - cached.cachedAtNanos > RETENTION_NANOS
                        || supersededBytes - cached.supersededBytes > MAX_SUPERSEDED_BYTES);
    }

    synchronized @Nullable SortedObjects find(long revision) {
        CachedSnapshot cached = snapshots.get(revision);
        return cached == null ? null : cached.objects;
    }

    /**
     * @param supersededBytes the cumulative size of replaced objects when the snapshot was pinned
     */
    private record CachedSnapshot(SortedObjects objects, long cachedAtNanos, long supersededBytes) {}
}
