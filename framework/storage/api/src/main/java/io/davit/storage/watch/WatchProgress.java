package io.davit.storage.watch;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/** Tracks the revision of a shared store that this process has reached, and lets threads wait for a revision. */
public final class WatchProgress {

    private final ConcurrentNavigableMap<Long, CompletableFuture<Void>> waitersByRevision =
            new ConcurrentSkipListMap<>();

    private volatile long revision;
    private volatile long deliveredRevision;

    public WatchProgress(long revision) {
        this.revision = revision;
        this.deliveredRevision = revision;
    }

    /** Returns the latest revision that is visible to readers. */
    public long revision() {
        return revision;
    }

    /** Makes a revision visible to readers while it is being delivered to the watches. */
    public void markVisible(long next) {
        revision = next;
    }

    /** Records that all changes up to this revision have been delivered. */
    public void markDelivered(long to) {
        deliveredRevision = to;
        Map<Long, CompletableFuture<Void>> reached = waitersByRevision.headMap(to, true);
        reached.values().forEach(each -> each.complete(null));
        reached.clear();
    }

    /** Waits until the revision has been delivered to the watches; returns false on timeout. */
    public boolean await(long minRevision, Duration timeout) {
        if (deliveredRevision < minRevision) {
            CompletableFuture<Void> arrival =
                    waitersByRevision.computeIfAbsent(minRevision, unused -> new CompletableFuture<>());
            if (deliveredRevision < minRevision) {
                arrival.copy()
                        .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
            }
        }
        return deliveredRevision >= minRevision;
    }
}
