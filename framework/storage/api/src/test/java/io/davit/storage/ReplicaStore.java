package io.davit.storage;

import io.davit.storage.watch.Watches;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One replica's view of a shared store, which observes each write with a delay. Closing it leaves the shared store
 * open.
 */
public final class ReplicaStore extends ForwardingStore {

    private final Duration maxDelay;
    private final BlockingQueue<Change> pendingChanges = new LinkedBlockingQueue<>();
    private final Subscription subscription;
    private final Watches watches;
    private final Thread publisher = Thread.ofVirtual().name("replica-store").unstarted(this::runPublishLoop);
    private volatile long visibleRevision;
    private long publishedRevision;
    private boolean closed;

    /** @param maxDelay the longest delay until this replica observes a write */
    public ReplicaStore(Store shared, Duration maxDelay) {
        super(shared);
        this.maxDelay = maxDelay;
        this.publishedRevision = shared.revision();
        this.visibleRevision = publishedRevision;
        this.watches = new Watches(publishedRevision, this::replay);
        this.subscription = shared.watch("", publishedRevision, pendingChanges::add);
        publisher.start();
    }

    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public long revision() {
        requireOpen();
        return visibleRevision;
    }

    @Override
    public void catchUp() {
        awaitPublished(store.revision());
    }

    @Override
    public long compactedRevision() {
        requireOpen();
        return super.compactedRevision();
    }

    @Override
    public Optional<Entry> get(String key) {
        requireOpen();
        return super.get(key);
    }

    @Override
    public Optional<Entry> get(String key, long revision) {
        requireOpen();
        return super.get(key, revision);
    }

    @Override
    public Page list(String prefix, @Nullable String after, int limit, long revision) {
        requireOpen();
        return super.list(prefix, after, limit, revision);
    }

    @Override
    public void compact(long revision) {
        requireOpen();
        super.compact(revision);
    }

    @Override
    public void checkpoint(Path directory) {
        requireOpen();
        super.checkpoint(directory);
    }

    @Override
    public Outcome compareAndSet(String key, long expected, byte @Nullable [] value) {
        watches.requireNotTelling();
        requireOpen();
        Outcome outcome = store.compareAndSet(key, expected, value);
        if (outcome instanceof Outcome.Committed committed) {
            awaitPublished(committed.revision());
        }
        return outcome;
    }

    @Override
    public Subscription watch(String prefix, long revision, WatchListener listener) {
        requireOpen();
        if (revision < store.compactedRevision()) {
            throw new CompactedException(revision, store.compactedRevision());
        }
        return watches.start(prefix, revision, listener);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        subscription.close();
        publisher.interrupt();
        watches.end(closedException());
    }

    private void runPublishLoop() {
        try {
            while (true) {
                List<Change> batch = new ArrayList<>(List.of(pendingChanges.take()));
                Thread.sleep(Duration.ofNanos(ThreadLocalRandom.current().nextLong(maxDelay.toNanos() + 1)));
                pendingChanges.drainTo(batch);
                watches.publish(batch, revision -> visibleRevision = revision);
                markPublished(batch.getLast().revision());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void markPublished(long revision) {
        publishedRevision = revision;
        notifyAll();
    }

    private synchronized void awaitPublished(long revision) {
        try {
            while (publishedRevision < revision) {
                requireOpen();
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted while waiting for revision " + revision, e);
        }
    }

    private void replay(long after, long upTo, Consumer<Change> to) {
        List<Change> past = new ArrayList<>();
        store.watch("", after, change -> {
                    if (change.revision() <= upTo) {
                        past.add(change);
                    }
                })
                .close();
        past.forEach(to);
    }

    private synchronized void requireOpen() {
        if (closed) {
            throw closedException();
        }
    }

    private static StoreException closedException() {
        return new StoreException("this replica's part of the store is closed");
    }
}
