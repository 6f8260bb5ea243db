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
final class PinnedSnapshots {

    private static final int MAX_SNAPSHOTS = 16;
    private static final long RETENTION_NANOS = Duration.ofMinutes(5).toNanos();

    /** The maximum size of the replaced objects that snapshots retain. */
    private static final long MAX_BYTES =
            Math.max(8L << 20, Runtime.getRuntime().maxMemory() / 16);

    private final Map<Long, PinnedSnapshot> snapshots = new LinkedHashMap<>();

    private long replacedBytes;

    synchronized void pin(long revision, SortedObjects objects) {
        evictOld();
        snapshots.putIfAbsent(revision, new PinnedSnapshot(objects, System.nanoTime(), replacedBytes));
        if (snapshots.size() > MAX_SNAPSHOTS) {
            snapshots.remove(snapshots.keySet().iterator().next());
        }
    }

    /** Records that an object of the given size was replaced or deleted. */
    synchronized void recordReplaced(long bytes) {
        replacedBytes += bytes;
        if (!snapshots.isEmpty()) {
            evictOld();
        }
    }

    private void evictOld() {
        long now = System.nanoTime();
        snapshots
                .values()
                .removeIf(pinned -> now - pinned.pinnedAtNanos > RETENTION_NANOS
                        || replacedBytes - pinned.replacedBytes > MAX_BYTES);
    }

    synchronized @Nullable SortedObjects find(long revision) {
        PinnedSnapshot pinned = snapshots.get(revision);
        return pinned == null ? null : pinned.objects;
    }

    /**
     * @param replacedBytes the cumulative size of replaced objects when the snapshot was pinned
     */
    private record PinnedSnapshot(SortedObjects objects, long pinnedAtNanos, long replacedBytes) {}
}
