package io.davit.registry.cache;

import org.jspecify.annotations.Nullable;

/** Signals that something changed, without saying what. The listener re-reads the whole state. */
public final class ChangeSignal implements AutoCloseable {

    private final ObjectCache cache;
    private final Runnable changed;
    private volatile @Nullable Watcher watcher;

    public ChangeSignal(ObjectCache cache, Runnable changed) {
        this.cache = cache;
        this.changed = changed;
    }

    /** Acknowledges all changes so far, so that the next one is signaled. Restarts the watch if it fell behind. */
    public void seen() {
        Watcher open = watcher;
        if (open == null || open.isOver()) {
            watcher = cache.watch(cache.revision(), changed);
            return;
        }
        while (open.next() != null) {
            // drain the events
        }
    }

    @Override
    public void close() {
        Watcher open = watcher;
        if (open != null) {
            open.close();
        }
    }
}
