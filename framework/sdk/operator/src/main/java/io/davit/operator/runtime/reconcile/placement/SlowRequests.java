package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.runtime.schedule.Platform;
import io.davit.operator.runtime.workqueue.WorkerPool;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;

/** Keeps the requests to a target that hangs from using up the workers. */
final class SlowRequests {

    private static final Duration THRESHOLD = Duration.ofSeconds(1);

    private final Platform platform;
    private final WorkerPool workers;
    private final Runnable listener;
    private final Semaphore extraWorkers;
    private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();
    private volatile boolean aborted;

    /** @param listener called when a request has become slow */
    SlowRequests(Platform platform, WorkerPool workers, Runnable listener) {
        this.platform = platform;
        this.workers = workers;
        this.listener = listener;
        this.extraWorkers = new Semaphore(workers.maxWorkers());
    }

    /** Waits for a response. If it is slow, another worker takes this one's place meanwhile. */
    <T> T await(CompletableFuture<T> response, Duration timeout)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (response.isDone() || platform.await(response, THRESHOLD)) {
            return response.get();
        }
        listener.run();
        int extra = extraWorkers.tryAcquire() ? 1 : 0;
        workers.addExtraWorkers(extra);
        pending.add(response);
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
            workers.addExtraWorkers(-extra);
            extraWorkers.release(extra);
        }
    }

    /** Fails the slow requests, now and in the future. */
    void abortAll() {
        aborted = true;
        pending.forEach(response -> response.completeExceptionally(new IOException("the connection was closed")));
    }
}
