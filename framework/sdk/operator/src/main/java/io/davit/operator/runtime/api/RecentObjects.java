package io.davit.operator.runtime.api;

import io.davit.operator.runtime.schedule.Platform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Bounds what is kept about the objects that have just changed, because they are likely to change again. All caches and
 * targets of a client share one budget, and an idle operator keeps nothing.
 */
public final class RecentObjects {

    /** In bytes of JSON. A decoded object takes two to three times as much. */
    static final int MAX_BYTES = 2 << 20;

    /** A larger object would displace too many others. */
    static final int MAX_ITEM_BYTES = MAX_BYTES / 16;

    static final Duration MAX_AGE = Duration.ofSeconds(30);

    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(10);

    /** What one owner keeps about one object. */
    public interface Item {
        /** Called when the item is too old or its memory is needed, but not when a newer one replaces it. */
        default void evict() {}
    }

    private record Id(Object owner, String uid) {}

    private record Slot(Item item, int bytes, long storedNanos) {}

    private final Platform platform;
    private final SequencedMap<Id, Slot> oldestFirst = new LinkedHashMap<>();
    private long totalBytes;
    private boolean sweepScheduled;

    RecentObjects(Platform platform) {
        this.platform = platform;
    }

    synchronized @Nullable Item get(Object owner, String uid) {
        return oldestFirst.get(new Id(owner, uid)) instanceof Slot slot ? slot.item() : null;
    }

    /** Replaces the owner's item for an object. One that is too large is evicted at once. */
    public void put(Object owner, @Nullable String uid, Item item, int bytes) {
        if (bytes > MAX_ITEM_BYTES || uid == null) {
            item.evict();
            return;
        }
        synchronized (this) {
            Slot replaced = oldestFirst.putLast(new Id(owner, uid), new Slot(item, bytes, platform.nanoTime()));
            totalBytes += bytes - (replaced == null ? 0 : replaced.bytes());
        }
        evictExcess();
    }

    private void sweep() {
        synchronized (this) {
            sweepScheduled = false;
        }
        evictExcess();
    }

    /** Calls the items outside the lock, because they compress. */
    private void evictExcess() {
        List<Item> evicted = new ArrayList<>();
        synchronized (this) {
            long now = platform.nanoTime();
            while (!oldestFirst.isEmpty()
                    && (totalBytes > MAX_BYTES
                            || now - oldestFirst.firstEntry().getValue().storedNanos() >= MAX_AGE.toNanos())) {
                Slot oldest = oldestFirst.pollFirstEntry().getValue();
                totalBytes -= oldest.bytes();
                evicted.add(oldest.item());
            }
            if (!oldestFirst.isEmpty() && !sweepScheduled) {
                sweepScheduled = true;
                var unused = platform.schedule("recent objects", SWEEP_INTERVAL, this::sweep);
            }
        }
        evicted.forEach(Item::evict);
    }
}
