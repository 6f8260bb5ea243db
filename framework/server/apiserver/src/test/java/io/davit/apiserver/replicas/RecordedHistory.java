package io.davit.apiserver.replicas;

import io.davit.storage.Change;
import io.davit.storage.Store;
import io.davit.storage.Subscription;
import io.davit.storage.WatchListener;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The actual changes under a prefix, recorded directly from the store. */
final class RecordedHistory implements WatchListener, AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ConcurrentSkipListMap<Long, String> eventsByRevision = new ConcurrentSkipListMap<>();
    private final Store store;
    private final Subscription subscription;
    private volatile long observedRevision;

    RecordedHistory(Store store, String prefix) {
        this.store = store;
        subscription = store.watch(prefix, store.revision(), this);
    }

    /** A client may receive an event before this listener does. */
    private void awaitRevision(long revision) {
        if (observedRevision < revision) {
            store.catchUp();
        }
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (observedRevision < revision && System.nanoTime() < end) {
            LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
        }
    }

    @Override
    public void progress(long revision) {
        observedRevision = revision;
    }

    @Override
    public void changed(Change change) {
        String name = change.key().substring(change.key().lastIndexOf('/') + 1);
        eventsByRevision.put(
                change.revision(),
                formatEvent(change.isCreate() ? "ADDED" : change.isDelete() ? "DELETED" : "MODIFIED", name));
        observedRevision = change.revision();
    }

    static String formatEvent(String type, String name) {
        return type + " " + name;
    }

    /**
     * Returns the event that a watch must deliver after a revision, or null if there is none.
     *
     * @param deliveredRevision the revision that the watch has delivered
     */
    Map.@Nullable Entry<Long, String> nextEventAfter(long revision, long deliveredRevision) {
        awaitRevision(deliveredRevision);
        return eventsByRevision.higherEntry(revision);
    }

    /** Returns the objects at a revision by name, each with the revision of its last change. */
    Map<String, Long> stateAt(long revision) {
        awaitRevision(revision);
        Map<String, Long> existing = new TreeMap<>();
        eventsByRevision.headMap(revision, true).forEach((at, event) -> {
            String name = event.substring(event.indexOf(' ') + 1);
            if (event.startsWith("DELETED")) {
                existing.remove(name);
            } else {
                existing.put(name, at);
            }
        });
        return existing;
    }

    /** Null when nothing was written at this revision. */
    @Nullable
    String eventAt(long revision) {
        awaitRevision(revision);
        return eventsByRevision.get(revision);
    }

    long latestRevision() {
        return eventsByRevision.isEmpty() ? 0 : eventsByRevision.lastKey();
    }

    int size() {
        return eventsByRevision.size();
    }

    @Override
    public void close() {
        subscription.close();
    }
}
