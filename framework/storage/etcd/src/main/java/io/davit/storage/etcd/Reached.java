package io.davit.storage.etcd;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/** How far this process has followed etcd, and who waits for a revision. */
final class Reached {

    private final ConcurrentNavigableMap<Long, CompletableFuture<Void>> waiting = new ConcurrentSkipListMap<>();

    private volatile long revision;
    private volatile long told;

    Reached(long revision) {
        this.revision = revision;
        this.told = revision;
    }

    /** The newest revision that readers may see. */
    long revision() {
        return revision;
    }

    /** Readers may see this revision: the watches are being told of it. */
    void show(long next) {
        revision = next;
    }

    /** All watches have been told up to here. */
    void tell(long to) {
        told = to;
        Map<Long, CompletableFuture<Void>> reached = waiting.headMap(to, true);
        reached.values().forEach(each -> each.complete(null));
        reached.clear();
    }

    /** Waits until the watches have been told of the revision; false when the time ran out first. */
    boolean await(long wanted, Duration patience) {
        if (told < wanted) {
            CompletableFuture<Void> arrival = waiting.computeIfAbsent(wanted, _ -> new CompletableFuture<>());
            if (told < wanted) {
                arrival.copy()
                        .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
            }
        }
        return told >= wanted;
    }
}
