package io.davit.operator.runtime.workqueue;

import java.time.Duration;

/**
 * Schedules reconciliations with bounded concurrency. New changes go before the startup backlog, controllers are served
 * round-robin, and nothing runs unless this replica is the leader.
 *
 * <p>Only running items have a virtual thread. Queued ones are cheap, so there can be a hundred thousand.
 */
public final class WorkerPool {

    /** After this many changes in a row, the backlog gets a turn, so that constant changes cannot starve it. */
    private static final int BACKLOG_STARVATION_LIMIT = 4;

    private final int maxWorkers;
    private final FairQueue<Work> highPriorityQueue = new FairQueue<>();
    private final FairQueue<Work> backlogQueue = new FairQueue<>();
    private int activeWorkerCount;
    private int backlogSkipCount;
    private boolean dispatching;
    private boolean stopped;

    public WorkerPool(int maxWorkers) {
        this.maxWorkers = maxWorkers;
    }

    private record Work(String queue, Object resource, Runnable action) {}

    /**
     * Queues an action. It never runs if the application stops first.
     *
     * @param queue the queue, such as the operator's name; a resource is in it at most once
     */
    synchronized void add(String queue, Object resource, boolean fromBacklog, Runnable action) {
        if (!stopped) {
            (fromBacklog ? backlogQueue : highPriorityQueue).add(queue, resource, new Work(queue, resource, action));
            startWorkers();
        }
    }

    /** Promotes a changed resource from the backlog to normal priority. */
    synchronized void promoteFromBacklog(String queue, Object resource) {
        Work work = backlogQueue.remove(queue, resource);
        if (work != null) {
            highPriorityQueue.add(queue, resource, work);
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
    public synchronized void stop(Duration timeout) {
        stopped = true;
        highPriorityQueue.clear();
        backlogQueue.clear();
        long end = System.nanoTime() + timeout.toNanos();
        try {
            while (activeWorkerCount > 0 && System.nanoTime() < end) {
                wait(Math.max(1, Duration.ofNanos(end - System.nanoTime()).toMillis()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public synchronized int queueDepth() {
        return highPriorityQueue.size() + backlogQueue.size();
    }

    public synchronized int activeWorkerCount() {
        return activeWorkerCount;
    }

    private void startWorkers() {
        while (dispatching && activeWorkerCount < maxWorkers && queueDepth() > 0) {
            boolean fromBacklog = backlogQueue.size() > 0
                    && (highPriorityQueue.size() == 0 || backlogSkipCount == BACKLOG_STARVATION_LIMIT);
            backlogSkipCount = fromBacklog || backlogQueue.size() == 0 ? 0 : backlogSkipCount + 1;
            Work next = (fromBacklog ? backlogQueue : highPriorityQueue).pollNext();
            activeWorkerCount++;
            Thread.ofVirtual().name(next.queue() + " " + next.resource()).start(() -> run(next.action()));
        }
    }

    private void run(Runnable action) {
        try {
            action.run();
        } finally {
            releaseWorker();
        }
    }

    private synchronized void releaseWorker() {
        activeWorkerCount--;
        startWorkers();
        notifyAll();
    }
}
