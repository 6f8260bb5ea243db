package io.davit.apiserver.replicas;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.request.RequestInfo;
import io.davit.registry.Registry;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets a request wait until this server knows all that others on the same store had acknowledged when it came. Whatever server answers then,
 * it sees the same objects, rights and definitions. Requests that come together share one question to the store.
 *
 * <p>A server that has its store for itself never waits.
 *
 * @see <a href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-api-machinery/2340-Consistent-reads-from-cache">Consistent reads from
 *     cache</a>
 */
public final class ConsistentReads {

    private final Registry registry;
    private final boolean shared;

    /** Completes for those who ask while the store is being asked for others. */
    private @Nullable CompletableFuture<Void> next;

    private boolean asking;

    public ConsistentReads(Registry registry) {
        this.registry = registry;
        this.shared = registry.store().isShared();
    }

    /** Whether the answer may depend on what others have just written. Who reads and names a version is content with what is there. */
    public boolean mustCatchUp(RequestInfo info, Query query) {
        if (!shared || !(info.path().startsWith("/api") || info.path().startsWith("/openapi"))) {
            return false;
        }
        boolean content = info.readOnly() && !query.first("resourceVersion").isEmpty();
        return !content || registry.catalog().find(info.groupVersionResource()) == null;
    }

    /** Completes when this server has caught up, or with what prevents it. */
    public synchronized CompletableFuture<Void> caughtUp() {
        if (next == null) {
            next = new CompletableFuture<>();
        }
        if (!asking) {
            asking = true;
            Thread.ofVirtual().name("catch-up").start(this::ask);
        }
        return next;
    }

    private void ask() {
        for (CompletableFuture<Void> turn = take(); turn != null; turn = take()) {
            try {
                registry.catchUp();
                turn.complete(null);
            } catch (RuntimeException | Error e) { // whatever it is, requests wait to be told
                turn.completeExceptionally(e);
            }
        }
    }

    private synchronized @Nullable CompletableFuture<Void> take() {
        CompletableFuture<Void> turn = next;
        next = null;
        asking = turn != null;
        return turn;
    }
}
