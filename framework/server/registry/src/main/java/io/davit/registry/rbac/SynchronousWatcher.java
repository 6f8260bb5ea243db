package io.davit.registry.rbac;

import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CacheEvent;
import io.davit.registry.watchcache.CacheWatcher;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.WatchCache;
import tools.jackson.databind.node.ObjectNode;

/** Passes all objects of a resource to a reader, and then each change, synchronously on the store's watch callback. */
final class SynchronousWatcher implements AutoCloseable {

    /** Receives one object at a time. It blocks the store, so it must be fast. */
    interface EventHandler {

        void onUpsert(String namespace, String name, ObjectNode object);

        void onDelete(String namespace, String name);
    }

    private final StoredResource storedResource;
    private final EventHandler handler;
    private final CacheWatcher watcher;
    private boolean started;

    SynchronousWatcher(StoredResource storedResource, EventHandler handler) {
        this.storedResource = storedResource;
        this.handler = handler;
        WatchCache.ListAndWatch start =
                storedResource.cache().listAndWatch(storedResource.prefix(), any -> true, this::dispatchPendingEvents);
        this.watcher = start.watcher();
        start(start.state());
    }

    private synchronized void start(WatchCache.Snapshot state) {
        state.objects().forEach(this::onUpsert);
        started = true;
        dispatchPendingEvents();
    }

    private synchronized void dispatchPendingEvents() {
        if (!started) {
            return;
        }
        for (CacheEvent event = watcher.next(); event != null; event = watcher.next()) {
            CachedObject object = event.object();
            if (object == null) {
                handler.onDelete(storedResource.namespaceOf(event.key()), nameFromKey(event.key()));
            } else {
                onUpsert(object);
            }
        }
    }

    private void onUpsert(CachedObject object) {
        handler.onUpsert(storedResource.namespaceOf(object.key()), object.name(), object.tree());
    }

    private static String nameFromKey(String key) {
        return key.substring(key.lastIndexOf('/') + 1);
    }

    /** Returns whether the watch has ended. */
    boolean isTerminated() {
        return watcher.isTerminated();
    }

    @Override
    public void close() {
        watcher.close();
    }
}
