package io.davit.registry.watchcache;

import org.jspecify.annotations.Nullable;

/** Signals that something changed, without saying what. The listener re-reads the whole state. */
public final class ChangeNotifier implements AutoCloseable {

    private final WatchCache cache;
    private final Runnable onChange;
    private volatile @Nullable CacheWatcher watcher;

    public ChangeNotifier(WatchCache cache, Runnable onChange) {
        this.cache = cache;
        this.onChange = onChange;
    }

    /** Acknowledges all changes so far, so that the next one is signaled. Restarts the watch if it fell behind. */
    public void acknowledgeChanges() {
        CacheWatcher open = watcher;
        if (open == null || open.isTerminated()) {
            watcher = cache.watch(cache.revision(), onChange);
            return;
        }
        while (open.next() != null) {
            // drain the events
        }
    }

    @Override
    public void close() {
        CacheWatcher open = watcher;
        if (open != null) {
            open.close();
        }
    }
}
