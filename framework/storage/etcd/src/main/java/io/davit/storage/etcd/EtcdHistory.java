package io.davit.storage.etcd;

import io.davit.storage.Change;
import io.davit.storage.CompactedException;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import io.davit.storage.etcd.connection.Members;
import io.davit.storage.etcd.connection.RevisionRefusedException;
import io.davit.storage.etcd.connection.WatchStream;
import io.davit.storage.watch.History;
import io.etcd.jetcd.api.Event;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Replays history: recent changes from memory, and older ones from a temporary etcd watch. */
final class EtcdHistory implements History {

    /** etcd syncs watches that start at an earlier revision only every 100 ms. */
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(150);

    private static final int MAX_IDLE_POLLS = 60;
    private static final int PREFETCH_BATCH_COUNT = 4;

    private final Members etcdClient;
    private final KeySpace.Range range;
    private final KvMapper kvMapper;
    private final ProgressRequester progressRequester;
    private final RecentChanges recentChanges;
    private final CompactedRevisionTracker compactionTracker;

    EtcdHistory(
            Members etcdClient,
            KeySpace keys,
            ProgressRequester progressRequester,
            RecentChanges recentChanges,
            CompactedRevisionTracker compactionTracker) {
        this.etcdClient = etcdClient;
        this.range = keys.fullRange();
        this.kvMapper = new KvMapper(keys);
        this.progressRequester = progressRequester;
        this.recentChanges = recentChanges;
        this.compactionTracker = compactionTracker;
    }

    @Override
    public void replay(long after, long upTo, Consumer<Change> consumer) {
        List<Change> cached = recentChanges.changesBetween(after, upTo);
        if (cached != null) {
            cached.forEach(consumer);
            return;
        }
        EventQueue eventQueue = new EventQueue();
        try (WatchStream stream =
                WatchStream.open(etcdClient.current(), range.rangeStart(), range.rangeEnd(), after, eventQueue)) {
            long reached = after;
            while (reached < upTo) {
                EventBatch batch = eventQueue.next(() -> progressRequester.requestProgress(stream));
                if (batch.failure() != null) {
                    throw batch.failure() instanceof RevisionRefusedException
                            ? new CompactedException(after, compactionTracker.fetchFromEtcd())
                            : batch.failure();
                }
                // etcd silently omits a deletion at exactly the compacted revision.
                compactionTracker.requireRetained(reached);
                kvMapper.toChanges(batch.events()).stream()
                        .filter(change -> change.revision() <= upTo)
                        .forEach(consumer);
                reached = batch.reachedRevision();
            }
        }
    }

    private record EventBatch(
            List<Event> events,
            long reachedRevision,
            @Nullable StoreException failure) {}

    /** Queues the watch's events for the replaying thread. */
    private static final class EventQueue implements WatchStream.Listener {

        private final BlockingQueue<EventBatch> queue = new ArrayBlockingQueue<>(PREFETCH_BATCH_COUNT);
        private volatile boolean abandoned;

        @Override
        public void told(List<Event> events, long reached) {
            put(new EventBatch(events, reached, null));
        }

        @Override
        public void ended(StoreException cause) {
            put(new EventBatch(List.of(), 0, cause));
        }

        private void put(EventBatch batch) {
            try {
                while (!abandoned && !queue.offer(batch, 1, TimeUnit.SECONDS)) {
                    // the reader is slow
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        EventBatch next(Runnable onIdle) {
            try {
                for (int idlePolls = 0; idlePolls < MAX_IDLE_POLLS; idlePolls++) {
                    EventBatch batch = queue.poll(POLL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                    if (batch != null) {
                        return batch;
                    }
                    onIdle.run();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            abandoned = true;
            throw UnavailableException.late("timed out replaying changes from etcd: try again");
        }
    }
}
