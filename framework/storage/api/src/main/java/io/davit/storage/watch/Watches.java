package io.davit.storage.watch;

import io.davit.storage.Change;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import io.davit.storage.WatchListener;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches the changes of one store to its watches.
 *
 * <p>All deliveries happen under one lock, so every watch sees changes in the order in which the engine publishes them.
 * A watch from an earlier revision first replays history without the lock, so that it does not delay writes, and takes
 * the lock only for the changes written in the meantime. A listener that throws is notified of its failure and removed;
 * it does not affect the store.
 */
public final class Watches {

    private static final Logger LOG = System.getLogger(Watches.class.getName());

    private final ReentrantLock deliveryLock = new ReentrantLock();
    private final CopyOnWriteArrayList<Watch> activeWatches = new CopyOnWriteArrayList<>();
    private final History history;

    private long publishedRevision;
    private @Nullable StoreException failure;

    /**
     * @param publishedRevision the current revision; {@link #publish} will be called for all later ones
     */
    public Watches(long publishedRevision, History history) {
        this.publishedRevision = publishedRevision;
        this.history = history;
    }

    /**
     * Makes changes visible and delivers them to the watches.
     *
     * @param changes the next changes, in revision order; not empty
     * @param onVisible called with the latest revision before any delivery, so that listeners can read the changes they
     *     receive
     */
    public void publish(List<Change> changes, LongConsumer onVisible) {
        publish(changes, changes.getLast().revision(), onVisible);
    }

    /**
     * Makes changes visible and delivers them, for engines in which a revision may have several changes, or no relevant
     * one.
     *
     * @param completeRevision the revision up to which {@code changes} is complete
     */
    public void publish(List<Change> changes, long completeRevision, LongConsumer onVisible) {
        deliveryLock.lock();
        try {
            publishedRevision = completeRevision;
            onVisible.accept(publishedRevision);
            for (Watch watch : activeWatches) {
                watch.deliver(changes);
                watch.notifyProgress(publishedRevision);
            }
        } finally {
            deliveryLock.unlock();
        }
    }

    /** Reports that the revisions between these two are {@linkplain WatchListener#skipped skipped}. */
    public void publishGap(long after, long next) {
        deliveryLock.lock();
        try {
            activeWatches.forEach(watch -> watch.runGuarded(() -> watch.listener.skipped(after, next)));
        } finally {
            deliveryLock.unlock();
        }
    }

    /** Starts a watch, first replaying the history after {@code revision}. */
    public Subscription start(String prefix, long revision, WatchListener listener) {
        Watch watch = new Watch(prefix, revision, listener);
        watch.catchUp(publishedRevision());
        deliveryLock.lock();
        try {
            if (failure != null) {
                throw failure;
            }
            watch.catchUp(publishedRevision);
            if (watch.open) {
                activeWatches.add(watch);
            }
        } finally {
            deliveryLock.unlock();
        }
        return watch;
    }

    /** Fails if called from a listener, because a write during a delivery would overtake the change being delivered. */
    public void requireNotTelling() {
        if (deliveryLock.isHeldByCurrentThread()) {
            throw new StoreException(
                    "a watch listener must not write to the store that it watches; write from another thread");
        }
    }

    /** Fails every watch with this cause, and rejects new ones. */
    public void end(StoreException cause) {
        deliveryLock.lock();
        try {
            failure = cause;
            activeWatches.forEach(watch -> watch.fail(cause));
        } finally {
            deliveryLock.unlock();
        }
    }

    private long publishedRevision() {
        deliveryLock.lock();
        try {
            return publishedRevision;
        } finally {
            deliveryLock.unlock();
        }
    }

    private final class Watch implements Subscription {

        private final String prefix;
        private final WatchListener listener;
        private volatile boolean open = true;
        private long lastRevision;

        Watch(String prefix, long lastRevision, WatchListener listener) {
            this.prefix = prefix;
            this.lastRevision = lastRevision;
            this.listener = listener;
        }

        void catchUp(long upTo) {
            if (lastRevision < upTo && open) {
                history.replay(lastRevision, upTo, this::deliver);
                notifyProgress(upTo);
            }
        }

        void deliver(List<Change> changes) {
            for (Change change : changes) {
                if (change.revision() > lastRevision) {
                    deliver(change);
                }
            }
        }

        private void deliver(Change change) {
            if (open && change.key().startsWith(prefix)) {
                runGuarded(() -> listener.changed(change));
            }
        }

        void notifyProgress(long revision) {
            if (open && revision >= lastRevision) {
                lastRevision = revision;
                runGuarded(() -> listener.progress(revision));
            }
        }

        void fail(StoreException cause) {
            if (!open) {
                return;
            }
            close();
            try {
                listener.failed(cause);
            } catch (RuntimeException e) {
                LOG.log(
                        Level.WARNING,
                        "a listener threw an exception while handling the end of its watch of " + prefix,
                        e);
            }
        }

        private void runGuarded(Runnable delivery) {
            try {
                delivery.run();
            } catch (RuntimeException e) {
                fail(new StoreException("the watch of " + prefix + " ended because its listener failed: " + e, e));
            }
        }

        @Override
        public void close() {
            open = false;
            activeWatches.remove(this);
        }
    }
}
