package io.davit.storage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A watch listener that records events, and detects concurrent calls. */
public final class RecordingWatchListener implements WatchListener {

    private final List<Change> changes = new ArrayList<>();
    private final AtomicInteger activeDeliveries = new AtomicInteger();
    private boolean deliveriesOverlapped;
    private long progressRevision;
    private @Nullable StoreException failure;

    @Override
    public void changed(Change change) {
        boolean alone = activeDeliveries.getAndIncrement() == 0;
        synchronized (this) {
            deliveriesOverlapped |= !alone;
            changes.add(change);
            notifyAll();
        }
        activeDeliveries.getAndDecrement();
    }

    @Override
    public synchronized void progress(long revision) {
        progressRevision = revision;
        notifyAll();
    }

    @Override
    public synchronized void failed(StoreException cause) {
        failure = cause;
        notifyAll();
    }

    public synchronized List<Change> changes() {
        return List.copyOf(changes);
    }

    public synchronized List<Long> revisions() {
        return changes.stream().map(Change::revision).toList();
    }

    public synchronized boolean deliveriesOverlapped() {
        return deliveriesOverlapped;
    }

    public synchronized long progressRevision() {
        return progressRevision;
    }

    public synchronized @Nullable StoreException failure() {
        return failure;
    }

    /** Waits, because some engines replay history on another thread. */
    public synchronized List<Change> awaitChanges(int count) {
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        try {
            while (changes.size() < count && System.nanoTime() < deadline) {
                wait(100);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return changes();
    }
}
