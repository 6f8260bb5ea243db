package io.davit.storage.etcd;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.storage.Change;
import io.davit.storage.CompactedException;
import io.davit.storage.StoreException;
import io.davit.storage.etcd.connection.Member;
import io.davit.storage.etcd.connection.Members;
import io.davit.storage.etcd.connection.RevisionRefusedException;
import io.davit.storage.etcd.connection.WatchStream;
import io.davit.storage.watch.WatchProgress;
import io.etcd.jetcd.api.Event;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The single etcd watch that feeds all watches in this process. If its member fails, it resumes on another member from
 * the last revision.
 *
 * <p>etcd sends events only for keys in the watched range. If a newer revision has been observed, such as in a read
 * response, and no event for it arrives, this class requests a progress notification.
 */
final class SharedWatch implements AutoCloseable {

    private static final Logger LOG = System.getLogger(SharedWatch.class.getName());

    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofMillis(10), Duration.ofSeconds(1));

    /** How long a member's watch may lag behind an observed revision. */
    private static final Duration MAX_LAG = Duration.ofSeconds(3);

    /** How long the watch may take to resume on another member before it counts as disconnected. */
    private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(2);

    private final Members etcdClient;
    private final KeySpace.Range range;
    private final KvMapper kvMapper;
    private final ProgressRequester progressRequester;
    private final WatchProgress watchProgress;
    private final CompactedRevisionTracker compactionTracker;
    private final Sink changeSink;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("davit-etcd-feed").factory());

    /** The highest revision observed in any response. */
    private final AtomicLong observedRevision;

    /** The revision that the timer is waiting for; 0 if it is idle. */
    private final AtomicLong awaitedRevision = new AtomicLong();

    /** Held during delivery, so that events from two connections do not interleave. */
    private final Object deliveryLock = new Object();

    private volatile @Nullable Connection connection;
    private volatile long disconnectedAtNanos = System.nanoTime();
    private volatile boolean closed;

    /** Receives the changes. */
    interface Sink {

        void onChanges(List<Change> changes, long reached);

        /** Called if etcd has compacted changes that were not delivered yet. */
        void onCompacted();
    }

    SharedWatch(
            Members etcdClient,
            KeySpace keys,
            ProgressRequester progressRequester,
            WatchProgress watchProgress,
            CompactedRevisionTracker compactionTracker,
            Sink changeSink) {
        this.etcdClient = etcdClient;
        this.range = keys.fullRange();
        this.kvMapper = new KvMapper(keys);
        this.progressRequester = progressRequester;
        this.watchProgress = watchProgress;
        this.compactionTracker = compactionTracker;
        this.observedRevision = new AtomicLong(watchProgress.revision());
        this.changeSink = changeSink;
    }

    /**
     * @throws StoreException if etcd does not respond
     */
    void start() {
        connect(etcdClient.current());
    }

    boolean isDisconnected() {
        return connection == null && System.nanoTime() - disconnectedAtNanos > FAILOVER_TIMEOUT.toNanos();
    }

    /** Records an observed revision, which the watch must reach. */
    void expectRevision(long revision) {
        if (revision > watchProgress.revision() && observedRevision.getAndAccumulate(revision, Math::max) < revision) {
            startProgressPolling(revision);
        }
    }

    /**
     * Delivers a write by this process without waiting for etcd's event, unless earlier revisions are still
     * outstanding.
     */
    void deliverLocalWrite(Change change) {
        if (change.revision() == watchProgress.revision() + 1) {
            synchronized (deliveryLock) {
                if (!closed && change.revision() == watchProgress.revision() + 1) {
                    changeSink.onChanges(List.of(change), change.revision());
                }
            }
        }
    }

    private void startProgressPolling(long revision) {
        if (awaitedRevision.compareAndSet(0, revision)) {
            schedule(BACKOFF.initial(), () -> pollProgress(BACKOFF.initial(), System.nanoTime()));
        }
    }

    private void pollProgress(Duration delay, long sinceNanos) {
        if (watchProgress.revision() >= awaitedRevision.get()) {
            awaitedRevision.set(0);
            if (watchProgress.revision() < observedRevision.get()) {
                startProgressPolling(observedRevision.get());
            }
            return;
        }
        Connection currentConnection = connection;
        boolean late = System.nanoTime() - sinceNanos > MAX_LAG.toNanos();
        // The next check is scheduled even if the code below fails.
        Duration next = BACKOFF.next(delay);
        schedule(next, () -> pollProgress(next, late ? System.nanoTime() : sinceNanos));
        if (currentConnection != null && late) {
            currentConnection.ended(new StoreException("the watch is lagging behind"));
        } else if (currentConnection != null) {
            progressRequester.requestProgress(currentConnection.stream());
        }
    }

    private void connect(Member member) {
        synchronized (deliveryLock) {
            if (!closed) {
                Connection next = new Connection();
                next.stream =
                        WatchStream.open(member, range.rangeStart(), range.rangeEnd(), watchProgress.revision(), next);
                connection = next;
            }
        }
    }

    private void reconnect(Duration delay) {
        Member member = etcdClient.current();
        try {
            // etcd accepts a watch from exactly the compacted revision, but omits a deletion at that revision.
            compactionTracker.requireRetained(watchProgress.revision());
            member = etcdClient.current();
            connect(member);
        } catch (CompactedException e) {
            changeSink.onCompacted();
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "could not re-establish the etcd watch, will retry", e);
            etcdClient.leave(member);
            schedule(delay, () -> reconnect(BACKOFF.next(delay)));
        }
    }

    private void schedule(Duration delay, Runnable action) {
        try {
            var unused = timer.schedule(() -> runAndLogFailure(action), delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            if (!closed) {
                throw e;
            }
        }
    }

    private void runAndLogFailure(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            LOG.log(closed ? Level.DEBUG : Level.ERROR, "the etcd watch failed", e);
        }
    }

    @Override
    public void close() {
        closed = true;
        timer.shutdownNow();
        Connection last = connection;
        if (last != null) {
            last.stream().close();
        }
    }

    /** The watch on one member, until it fails. */
    private final class Connection implements WatchStream.Listener {

        private @Nullable WatchStream stream;

        WatchStream stream() {
            WatchStream opened = stream;
            if (opened == null) {
                throw new IllegalStateException("not open yet");
            }
            return opened;
        }

        @Override
        public void told(List<Event> events, long upTo) {
            synchronized (deliveryLock) {
                if (connection == this && upTo > watchProgress.revision()) {
                    List<Event> newEvents = events.stream()
                            .filter(event -> event.getKv().getModRevision() > watchProgress.revision())
                            .toList();
                    changeSink.onChanges(kvMapper.toChanges(newEvents), upTo);
                }
            }
        }

        @Override
        public void ended(StoreException cause) {
            synchronized (deliveryLock) {
                if (connection != this || closed) {
                    return;
                }
                disconnectedAtNanos = System.nanoTime();
                connection = null;
            }
            stream().close();
            if (cause instanceof RevisionRefusedException) {
                changeSink.onCompacted();
                return;
            }
            Member failed = stream().member();
            LOG.log(
                    Level.WARNING,
                    "re-establishing the etcd watch member={0} reason={1}",
                    failed.url(),
                    cause.getMessage());
            etcdClient.leave(failed);
            schedule(BACKOFF.initial(), () -> reconnect(BACKOFF.initial()));
        }
    }
}
