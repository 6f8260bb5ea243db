package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.runtime.schedule.Platform;
import io.davit.operator.runtime.workqueue.WorkerPool;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the requests to a target that hangs, wholly or for some objects, from using up the workers. */
final class SlowRequests {

    private static final Duration THRESHOLD = Duration.ofSeconds(1);

    /** Limits the memory of the reconciliations that wait, and the load on the target. */
    private static final int SLOW_REQUESTS_PER_WORKER = 10;

    private static final Pattern NAMESPACE_PATTERN = Pattern.compile("/namespaces/([^/?]+)");

    private final Platform platform;
    private final WorkerPool workers;
    private final Runnable listener;
    private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();

    /** The pending requests of reconciliations, as opposed to those of informers. */
    private final Map<CompletableFuture<?>, String> namespacesByRequest = new ConcurrentHashMap<>();

    private volatile boolean aborted;

    /** @param listener called when a request has become slow */
    SlowRequests(Platform platform, WorkerPool workers, Runnable listener) {
        this.platform = platform;
        this.workers = workers;
        this.listener = listener;
    }

    /** Waits for a response. If it is slow, another worker takes this one's place meanwhile. */
    <T> T await(String path, CompletableFuture<T> response, Duration timeout)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (response.isDone() || platform.await(response, THRESHOLD)) {
            return response.get();
        }
        listener.run();
        pending.add(response);
        if (workers.isWorker()) {
            Matcher namespace = NAMESPACE_PATTERN.matcher(path);
            namespacesByRequest.put(response, namespace.find() ? namespace.group(1) : "");
            workers.addExtraWorkers(1);
        }
        try {
            if (aborted) {
                abortAll();
            }
            if (!platform.await(response, timeout.minus(THRESHOLD))) {
                throw new TimeoutException();
            }
            return response.get();
        } finally {
            pending.remove(response);
            if (namespacesByRequest.remove(response) != null) {
                workers.addExtraWorkers(-1);
            }
        }
    }

    /**
     * Returns whether the limit is reached, and one of the slow requests is for these namespaces.
     *
     * @param namespaces empty for all
     */
    boolean isCongested(Set<String> namespaces) {
        return namespacesByRequest.size() >= (long) SLOW_REQUESTS_PER_WORKER * workers.maxWorkers()
                && (namespaces.isEmpty()
                        || namespacesByRequest.values().stream().anyMatch(namespaces::contains));
    }

    /** Fails the slow requests, now and in the future. */
    void abortAll() {
        aborted = true;
        pending.forEach(response -> response.completeExceptionally(new IOException("the connection was closed")));
    }
}
