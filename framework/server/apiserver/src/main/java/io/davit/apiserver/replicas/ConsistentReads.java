package io.davit.apiserver.replicas;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.request.RequestInfo;
import io.davit.registry.Registry;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Delays a request until this server has seen all writes that other servers on the store acknowledged before it
 * arrived. All servers then see the same objects, RBAC rules and CRDs. Concurrent requests share one call to the store.
 *
 * <p>A server that does not share its store never waits.
 *
 * @see <a
 *     href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-api-machinery/2340-Consistent-reads-from-cache">Consistent
 *     reads from cache</a>
 */
public final class ConsistentReads {

    private final Registry registry;
    private final boolean sharedStore;

    /** Completes for requests that arrive while a call to the store is in flight. */
    private @Nullable CompletableFuture<Void> pendingSync;

    private boolean syncing;

    public ConsistentReads(Registry registry) {
        this.registry = registry;
        this.sharedStore = registry.store().isShared();
    }

    /**
     * Returns whether the request must observe other servers' latest writes. A read with a resourceVersion need not.
     */
    public boolean requiresCacheSync(RequestInfo info, Query query) {
        if (!sharedStore || !(info.path().startsWith("/api") || info.path().startsWith("/openapi"))) {
            return false;
        }
        boolean hasResourceVersion =
                info.isReadOnly() && !query.firstValue("resourceVersion").isEmpty();
        return !hasResourceVersion || registry.catalog().find(info.groupVersionResource()) == null;
    }

    /** Completes when this server has caught up, or exceptionally if it cannot. */
    public synchronized CompletableFuture<Void> whenCacheSynced() {
        if (pendingSync == null) {
            pendingSync = new CompletableFuture<>();
        }
        if (!syncing) {
            syncing = true;
            Thread.ofVirtual().name("catch-up").start(this::runPendingSyncs);
        }
        return pendingSync;
    }

    private void runPendingSyncs() {
        for (CompletableFuture<Void> batch = takePendingSync(); batch != null; batch = takePendingSync()) {
            try {
                registry.catchUp();
                batch.complete(null);
            } catch (RuntimeException | Error e) { // waiting requests must learn of any failure
                batch.completeExceptionally(e);
            }
        }
    }

    private synchronized @Nullable CompletableFuture<Void> takePendingSync() {
        CompletableFuture<Void> batch = pendingSync;
        pendingSync = null;
        syncing = batch != null;
        return batch;
    }
}
