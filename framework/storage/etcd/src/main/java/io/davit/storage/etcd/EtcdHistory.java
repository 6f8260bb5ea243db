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
    private static final Duration TIMEOUT = Duration.ofMillis(150);

    private static final int MAX_IDLE_POLLS = 60;
    private static final int PREFETCH = 4;

    private final Members members;
    private final KeySpace.Range range;
    private final KvMapper kv;
    private final ProgressRequester progress;
    private final RecentChanges recentChanges;
    private final CompactedRevision revision;

    EtcdHistory(
            Members members,
            KeySpace keys,
            ProgressRequester progress,
            RecentChanges recentChanges,
            CompactedRevision revision) {
        this.members = members;
        this.range = keys.fullRange();
        this.kv = new KvMapper(keys);
        this.progress = progress;
        this.recentChanges = recentChanges;
        this.revision = revision;
    }

    @Override
    public void replay(long after, long upTo, Consumer<Change> to) {
        List<Change> cached = recentChanges.between(after, upTo);
        if (cached != null) {
            cached.forEach(to);
            return;
        }
        EventQueue steps = new EventQueue();
        try (WatchStream stream =
                WatchStream.open(members.current(), range.rangeStart(), range.rangeEnd(), after, steps)) {
            long reached = after;
            while (reached < upTo) {
                EventBatch step = steps.next(() -> progress.requestProgress(stream));
                if (step.failure() != null) {
                    throw step.failure() instanceof RevisionRefusedException
                            ? new CompactedException(after, revision.fetch())
                            : step.failure();
                }
                // etcd silently omits a deletion at exactly the compacted revision.
                revision.requireRetained(reached);
                kv.toChanges(step.events()).stream()
                        .filter(change -> change.revision() <= upTo)
                        .forEach(to);
                reached = step.reachedRevision();
            }
        }
    }

    private record EventBatch(
            List<Event> events,
            long reachedRevision,
            @Nullable StoreException failure) {}

    /** Queues the watch's events for the replaying thread. */
    private static final class EventQueue implements WatchStream.Listener {

        private final BlockingQueue<EventBatch> queue = new ArrayBlockingQueue<>(PREFETCH);
        private volatile boolean abandoned;

        @Override
        public void told(List<Event> events, long reached) {
            put(new EventBatch(events, reached, null));
        }

        @Override
        public void ended(StoreException cause) {
            put(new EventBatch(List.of(), 0, cause));
        }

        private void put(EventBatch step) {
            try {
                while (!abandoned && !queue.offer(step, 1, TimeUnit.SECONDS)) {
                    // the reader is slow
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        EventBatch next(Runnable onIdle) {
            try {
                for (int silences = 0; silences < MAX_IDLE_POLLS; silences++) {
                    EventBatch step = queue.poll(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                    if (step != null) {
                        return step;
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
