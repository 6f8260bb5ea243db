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
    private static final long KEEP_NANOS = Duration.ofMinutes(5).toNanos();

    /** The maximum size of the replaced objects that snapshots retain. */
    private static final long MAX_BYTES =
            Math.max(8L << 20, Runtime.getRuntime().maxMemory() / 16);

    private final Map<Long, Pinned> states = new LinkedHashMap<>();

    private long replacedBytes;

    synchronized void pin(long revision, SortedObjects objects) {
        evictOld();
        states.putIfAbsent(revision, new Pinned(objects, System.nanoTime(), replacedBytes));
        if (states.size() > MAX_SNAPSHOTS) {
            states.remove(states.keySet().iterator().next());
        }
    }

    /** Records that an object of the given size was replaced or deleted. */
    synchronized void recordReplaced(long bytes) {
        replacedBytes += bytes;
        if (!states.isEmpty()) {
            evictOld();
        }
    }

    private void evictOld() {
        long now = System.nanoTime();
        states.values()
                .removeIf(
                        pinned -> now - pinned.nanos > KEEP_NANOS || replacedBytes - pinned.replacedBytes > MAX_BYTES);
    }

    synchronized @Nullable SortedObjects at(long revision) {
        Pinned pinned = states.get(revision);
        return pinned == null ? null : pinned.objects;
    }

    /**
     * @param replacedBytes the cumulative size of replaced objects when the snapshot was pinned
     */
    private record Pinned(SortedObjects objects, long nanos, long replacedBytes) {}
}
