package io.davit.operator.runtime.workqueue;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.schedule.Platform;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Schedules reconciliations with bounded concurrency. New changes go before the startup backlog, controllers and
 * namespaces take turns, and nothing runs unless this replica is the leader.
 *
 * <p>Only running items have a virtual thread. Queued ones are cheap, so there can be a hundred thousand.
 */
public final class WorkerPool {

    /** After this many changes in a row, the backlog gets a turn, so that constant changes cannot starve it. */
    private static final int BACKLOG_STARVATION_LIMIT = 4;

    private static final ThreadLocal<WorkerPool> POOL_OF_THREAD = new ThreadLocal<>();

    private final int maxWorkers;
    private final Platform platform;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private final FairQueue<Work> highPriorityQueue = new FairQueue<>();
    private final FairQueue<Work> backlogQueue = new FairQueue<>();
    private int activeWorkerCount;
    private int extraWorkerCount;
    private int backlogSkipCount;
    private boolean dispatching;
    private boolean stopped;

    public WorkerPool(int maxWorkers, Platform platform) {
        this.platform = platform;
        this.maxWorkers = maxWorkers;
    }

    private record Work(FairQueue.Flow flow, Object resource, Runnable action) {}

    /**
     * Queues an action. It never runs if the application stops first.
     *
     * @param resource is in its flow at most once
     */
    synchronized void add(FairQueue.Flow flow, Object resource, boolean fromBacklog, Runnable action) {
        if (!stopped) {
            (fromBacklog ? backlogQueue : highPriorityQueue).add(flow, resource, new Work(flow, resource, action));
            startWorkers();
        }
    }

    /** Queues an action for an object, outside of any work queue. */
    public void submit(String controller, Key object, Runnable action) {
        FairQueue.Flow flow = new FairQueue.Flow(controller, Objects.toString(object.namespace(), ""));
        add(flow, new Submission(object, action), false, action);
    }

    /** Distinguishes the actions for one object. Its text names the thread, so it must be the same in each run of a simulation. */
    private record Submission(Key object, Runnable action) {
        @Override
        public String toString() {
            return object.toString();
        }
    }

    /** Promotes a changed resource from the backlog to normal priority. */
    synchronized void promoteFromBacklog(FairQueue.Flow flow, Object resource) {
        Work work = backlogQueue.remove(flow, resource);
        if (work != null) {
            highPriorityQueue.add(flow, resource, work);
        }
    }

    /** Starts no more actions until {@link #dispatching}. */
    public synchronized void pause() {
        dispatching = false;
    }

    public synchronized void resume() {
        dispatching = true;
        startWorkers();
    }

    /** Discards the queued actions and waits up to the timeout for the running ones. */
    public void stop(Duration timeout) {
        synchronized (this) {
            stopped = true;
            highPriorityQueue.clear();
            backlogQueue.clear();
            signalIfDrained();
        }
        try {
            platform.await(drained, timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public int maxWorkers() {
        return maxWorkers;
    }

    /** Returns whether the current thread is one of the workers. */
    public boolean isWorker() {
        return equals(POOL_OF_THREAD.get());
    }

    /** Raises the limit for workers that wait for something which may hang, or lowers it again. */
    public synchronized void addExtraWorkers(int count) {
        extraWorkerCount += count;
        startWorkers();
    }

    public synchronized int queueDepth() {
        return highPriorityQueue.size() + backlogQueue.size();
    }

    /** Returns whether no action is queued or running. */
    public synchronized boolean isIdle() {
        return activeWorkerCount == 0 && queueDepth() == 0;
    }

    public synchronized int activeWorkerCount() {
        return activeWorkerCount;
    }

    private void startWorkers() {
        while (dispatching && activeWorkerCount < maxWorkers + extraWorkerCount && queueDepth() > 0) {
            boolean fromBacklog = backlogQueue.size() > 0
                    && (highPriorityQueue.size() == 0 || backlogSkipCount == BACKLOG_STARVATION_LIMIT);
            backlogSkipCount = fromBacklog || backlogQueue.size() == 0 ? 0 : backlogSkipCount + 1;
            Work next = (fromBacklog ? backlogQueue : highPriorityQueue).pollNext();
            activeWorkerCount++;
            platform.start(next.flow().controller() + " " + next.resource(), () -> run(next.action()));
        }
    }

    private void run(Runnable action) {
        POOL_OF_THREAD.set(this);
        try {
            action.run();
        } finally {
            POOL_OF_THREAD.remove();
            releaseWorker();
        }
    }

    private synchronized void releaseWorker() {
        activeWorkerCount--;
        startWorkers();
        signalIfDrained();
    }

    private void signalIfDrained() {
        if (stopped && activeWorkerCount == 0) {
            drained.complete(null);
        }
    }
}
