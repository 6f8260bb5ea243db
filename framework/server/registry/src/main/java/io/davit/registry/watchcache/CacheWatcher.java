package io.davit.registry.watchcache;

import org.jspecify.annotations.Nullable;

/**
 * One reader's cursor in the change log. {@link #next()} must be called by one thread at a time. A reader that falls
 * too far behind is {@linkplain #isTerminated() terminated}, so that it cannot block writers or fill the heap, and its client
 * resumes from its last resourceVersion.
 */
public final class CacheWatcher implements AutoCloseable {

    private final WatchCache cache;
    private final Runnable onEvent;
    private final ReplayBuffer replayBuffer;
    private final long startRevision;
    private volatile CacheEvent lastReadEvent;
    private volatile boolean terminated;
    private volatile boolean fellBehind;

    /**
     * @param startRevision the revision that the reader already has, which may come from another server and be ahead of this
     *     cache
     */
    CacheWatcher(
            WatchCache cache,
            ReplayBuffer replayBuffer,
            CacheEvent lastReadEvent,
            long startRevision,
            Runnable onEvent) {
        this.cache = cache;
        this.replayBuffer = replayBuffer;
        this.lastReadEvent = lastReadEvent;
        this.startRevision = startRevision;
        this.onEvent = onEvent;
    }

    /** The next change; null when there is none yet. */
    public @Nullable CacheEvent next() {
        CacheEvent replayed = replayBuffer.next();
        if (replayed != null) {
            return replayed;
        }
        CacheEvent event = lastReadEvent.next();
        while (event != null) {
            lastReadEvent = event;
            if (event.revision() > startRevision) {
                break;
            }
            event = event.next();
        }
        return event;
    }

    /** Returns the revision up to which all changes have been read. Valid right after {@link #next()} returns null. */
    public long revision() {
        long loggedRevision = cache.changeLogRevision();
        return Math.max(startRevision, lastReadEvent.next() == null ? loggedRevision : lastReadEvent.revision());
    }

    /** Returns whether the watch has terminated, because it was ended or fell behind. */
    public boolean isTerminated() {
        return terminated;
    }

    /** Returns whether the watch terminated because it fell behind, in which case its unread events are lost. */
    public boolean fellBehind() {
        return fellBehind;
    }

    /** Returns whether {@link #next()} would return a change. */
    public boolean hasNext() {
        return !replayBuffer.isEmpty() || lastReadEvent.next() != null;
    }

    /** Returns whether the approximate size of the unread changes is within the given limit. */
    public boolean isBacklogWithin(long bytes) {
        long remainingBytes = bytes;
        for (CacheEvent event = lastReadEvent.next(); event != null && remainingBytes >= 0; event = event.next()) {
            remainingBytes -= event.estimatedSizeBytes();
        }
        return remainingBytes >= 0 && replayBuffer.isEmpty();
    }

    long startRevision() {
        return startRevision;
    }

    /** The last event of the log that was read. */
    CacheEvent lastReadEvent() {
        return lastReadEvent;
    }

    /** Notifies the reader of new events or a state change. */
    void notifyListener() {
        onEvent.run();
    }

    /** Terminates the watch for falling behind. Returns false if it had already terminated. */
    boolean terminateAsTooSlow() {
        if (terminated) {
            return false;
        }
        fellBehind = true;
        terminate();
        return true;
    }

    void terminate() {
        terminated = true;
        cache.unregister(this);
        onEvent.run();
    }

    @Override
    public void close() {
        terminated = true;
        cache.unregister(this);
        replayBuffer.close();
    }
}
