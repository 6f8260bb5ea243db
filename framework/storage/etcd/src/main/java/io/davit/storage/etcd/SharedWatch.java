package io.davit.storage.etcd;

import io.davit.storage.Change;
import io.davit.storage.CompactedException;
import io.davit.storage.StoreException;
import io.davit.storage.etcd.connection.Member;
import io.davit.storage.etcd.connection.Members;
import io.davit.storage.etcd.connection.RevisionRefusedException;
import io.davit.storage.etcd.connection.WatchStream;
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

    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(10);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** How long a member's watch may lag behind an observed revision. */
    private static final Duration MOST_LATE = Duration.ofSeconds(3);

    /** How long the watch may take to resume on another member before it counts as disconnected. */
    private static final Duration FAILOVER = Duration.ofSeconds(2);

    private final Members members;
    private final KeySpace.Range range;
    private final KvMapper kv;
    private final ProgressRequester progress;
    private final WatchProgress watchProgress;
    private final CompactedRevision compaction;
    private final Sink sink;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("davit-etcd-feed").factory());

    /** The highest revision observed in any response. */
    private final AtomicLong seen;

    /** The revision that the timer is waiting for; 0 if it is idle. */
    private final AtomicLong owed = new AtomicLong();

    /** Held during delivery, so that events from two connections do not interleave. */
    private final Object telling = new Object();

    private volatile @Nullable Connection current;
    private volatile long endedAt = System.nanoTime();
    private volatile boolean closed;

    /** Receives the changes. */
    interface Sink {

        void told(List<Change> changes, long reached);

        /** Called if etcd has compacted changes that were not delivered yet. */
        void lost();
    }

    SharedWatch(
            Members members,
            KeySpace keys,
            ProgressRequester progress,
            WatchProgress watchProgress,
            CompactedRevision compaction,
            Sink sink) {
        this.members = members;
        this.range = keys.all();
        this.kv = new KvMapper(keys);
        this.progress = progress;
        this.watchProgress = watchProgress;
        this.compaction = compaction;
        this.seen = new AtomicLong(watchProgress.revision());
        this.sink = sink;
    }

    /**
     * @throws StoreException if etcd does not respond
     */
    void start() {
        connect(members.current());
    }

    boolean isDisconnected() {
        return current == null && System.nanoTime() - endedAt > FAILOVER.toNanos();
    }

    /** Records an observed revision, which the watch must reach. */
    void expect(long revision) {
        if (revision > watchProgress.revision() && seen.getAndAccumulate(revision, Math::max) < revision) {
            seeTo(revision);
        }
    }

    /**
     * Delivers a write by this process without waiting for etcd's event, unless earlier revisions are still
     * outstanding.
     */
    void wrote(Change change) {
        if (change.revision() == watchProgress.revision() + 1) {
            synchronized (telling) {
                if (!closed && change.revision() == watchProgress.revision() + 1) {
                    sink.told(List.of(change), change.revision());
                }
            }
        }
    }

    private void seeTo(long revision) {
        if (owed.compareAndSet(0, revision)) {
            after(SHORTEST_PAUSE, () -> insist(SHORTEST_PAUSE, System.nanoTime()));
        }
    }

    private void insist(Duration pause, long since) {
        if (watchProgress.revision() >= owed.get()) {
            owed.set(0);
            if (watchProgress.revision() < seen.get()) {
                seeTo(seen.get());
            }
            return;
        }
        Connection now = current;
        boolean late = System.nanoTime() - since > MOST_LATE.toNanos();
        // The next check is scheduled even if the code below fails.
        Duration next = longer(pause);
        after(next, () -> insist(next, late ? System.nanoTime() : since));
        if (now != null && late) {
            now.ended(new StoreException("the watch is lagging behind"));
        } else if (now != null) {
            progress.ask(now.stream());
        }
    }

    private void connect(Member member) {
        synchronized (telling) {
            if (!closed) {
                Connection next = new Connection();
                next.stream = WatchStream.open(member, range.begin(), range.end(), watchProgress.revision(), next);
                current = next;
            }
        }
    }

    private void reconnect(Duration pause) {
        Member member = members.current();
        try {
            // etcd accepts a watch from exactly the compacted revision, but omits a deletion at that revision.
            compaction.requireKept(watchProgress.revision());
            member = members.current();
            connect(member);
        } catch (CompactedException e) {
            sink.lost();
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "could not re-establish the etcd watch, will retry", e);
            members.leave(member);
            after(pause, () -> reconnect(longer(pause)));
        }
    }

    private static Duration longer(Duration pause) {
        Duration twice = pause.multipliedBy(2);
        return twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
    }

    private void after(Duration pause, Runnable what) {
        try {
            var unused = timer.schedule(() -> guarded(what), pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            if (!closed) {
                throw e;
            }
        }
    }

    private void guarded(Runnable what) {
        try {
            what.run();
        } catch (RuntimeException e) {
            LOG.log(closed ? Level.DEBUG : Level.ERROR, "the etcd watch failed", e);
        }
    }

    @Override
    public void close() {
        closed = true;
        timer.shutdownNow();
        Connection last = current;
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
            synchronized (telling) {
                if (current == this && upTo > watchProgress.revision()) {
                    List<Event> news = events.stream()
                            .filter(event -> event.getKv().getModRevision() > watchProgress.revision())
                            .toList();
                    sink.told(kv.changes(news), upTo);
                }
            }
        }

        @Override
        public void ended(StoreException cause) {
            synchronized (telling) {
                if (current != this || closed) {
                    return;
                }
                endedAt = System.nanoTime();
                current = null;
            }
            stream().close();
            if (cause instanceof RevisionRefusedException) {
                sink.lost();
                return;
            }
            Member failed = stream().member();
            LOG.log(
                    Level.WARNING,
                    "re-establishing the etcd watch member={0} reason={1}",
                    failed.url(),
                    cause.getMessage());
            members.leave(failed);
            after(SHORTEST_PAUSE, () -> reconnect(SHORTEST_PAUSE));
        }
    }
}
