package io.davit.registry.cache;

import org.jspecify.annotations.Nullable;

/**
 * A place in the log, for one reader. {@link #next()} is called by one thread at a time. A reader that falls too far behind is
 * {@linkplain #isOver() over}, so that it never holds up writers or fills the memory: its client resumes from where it stood.
 */
public final class Watcher implements AutoCloseable {

    private final ObjectCache cache;
    private final Runnable wake;
    private final Replay older;
    private final long after;
    private volatile CacheEvent at;
    private volatile boolean over;
    private volatile boolean behind;

    /** @param after the revision that the reader knows already; another server may have told it before this one learns of it */
    Watcher(ObjectCache cache, Replay older, CacheEvent at, long after, Runnable wake) {
        this.cache = cache;
        this.older = older;
        this.at = at;
        this.after = after;
        this.wake = wake;
    }

    /** The next change; null when there is none yet. */
    public @Nullable CacheEvent next() {
        CacheEvent past = older.next();
        if (past != null) {
            return past;
        }
        CacheEvent event = at.next();
        while (event != null) {
            at = event;
            if (event.revision() > after) {
                break;
            }
            event = event.next();
        }
        return event;
    }

    /** The revision up to which everything has been read, when {@link #next()} has just answered null. */
    public long revision() {
        long all = cache.logged();
        return Math.max(after, at.next() == null ? all : at.revision());
    }

    /** Whether nothing more will come: the watch was ended or fell behind. */
    public boolean isOver() {
        return over;
    }

    /** Whether it is over for falling behind; what is unread is then lost to this reader. */
    public boolean fellBehind() {
        return behind;
    }

    /** Whether {@link #next()} would answer with a change. */
    public boolean hasNext() {
        return !older.isEmpty() || at.next() != null;
    }

    /** Whether the unread changes hold no more than about so many bytes. */
    public boolean hasAtMost(long bytes) {
        long left = bytes;
        for (CacheEvent event = at.next(); event != null && left >= 0; event = event.next()) {
            left -= event.weight();
        }
        return left >= 0 && older.isEmpty();
    }

    /** The last event of the log that was read. */
    CacheEvent place() {
        return at;
    }

    /** There is something new to read, or to know. */
    void wake() {
        wake.run();
    }

    /** Ends it for not keeping up; false when it was over before. */
    boolean fallBehind() {
        if (over) {
            return false;
        }
        behind = true;
        end();
        return true;
    }

    void end() {
        over = true;
        cache.forget(this);
        wake.run();
    }

    @Override
    public void close() {
        over = true;
        cache.forget(this);
        older.close();
    }
}
