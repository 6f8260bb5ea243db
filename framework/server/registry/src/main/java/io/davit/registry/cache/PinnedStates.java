package io.davit.registry.cache;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The states of which clients have read a part and will come back for the rest: their next pages need no history. It keeps few, for
 * as long as the store keeps history by default, and only while little has changed since: each holds what was replaced after it. What it
 * has let go is read from the store.
 */
final class PinnedStates {

    private static final int MOST = 16;
    private static final long KEEP_NANOS = Duration.ofMinutes(5).toNanos();

    /** How many bytes of replaced objects are held at most. */
    private static final long MOST_BYTES =
            Math.max(8L << 20, Runtime.getRuntime().maxMemory() / 16);

    private final Map<Long, Pinned> states = new LinkedHashMap<>();

    private long replaced;

    synchronized void keep(long revision, SortedObjects objects) {
        forgetOld();
        states.putIfAbsent(revision, new Pinned(objects, System.nanoTime(), replaced));
        if (states.size() > MOST) {
            states.remove(states.keySet().iterator().next());
        }
    }

    /** An object of so many bytes has been replaced, or is gone. */
    synchronized void replaced(long bytes) {
        replaced += bytes;
        if (!states.isEmpty()) {
            forgetOld();
        }
    }

    private void forgetOld() {
        long now = System.nanoTime();
        states.values().removeIf(pinned -> now - pinned.nanos > KEEP_NANOS || replaced - pinned.replaced > MOST_BYTES);
    }

    synchronized @Nullable SortedObjects at(long revision) {
        Pinned pinned = states.get(revision);
        return pinned == null ? null : pinned.objects;
    }

    /** @param replaced how many bytes had ever been replaced before it */
    private record Pinned(SortedObjects objects, long nanos, long replaced) {}
}
