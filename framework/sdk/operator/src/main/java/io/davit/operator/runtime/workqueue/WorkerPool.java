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
    private static final int MAX_OVERTAKES = 4;

    private final int most;
    private final FairQueue<Work> live = new FairQueue<>();
    private final FairQueue<Work> backlog = new FairQueue<>();
    private int taken;
    private int overtakes;
    private boolean open;
    private boolean ended;

    public WorkerPool(int most) {
        this.most = most;
    }

    private record Work(String line, Object resource, Runnable action) {}

    /**
     * Queues an action. It never runs if the application stops first.
     *
     * @param line the queue, such as the operator's name; a resource is in it at most once
     */
    synchronized void add(String line, Object resource, boolean fromBacklog, Runnable action) {
        if (!ended) {
            (fromBacklog ? backlog : live).add(line, resource, new Work(line, resource, action));
            admit();
        }
    }

    /** Promotes a changed resource from the backlog to normal priority. */
    synchronized void hurry(String line, Object resource) {
        Work work = backlog.remove(line, resource);
        if (work != null) {
            live.add(line, resource, work);
        }
    }

    /** Starts no more actions until {@link #open}. */
    public synchronized void close() {
        open = false;
    }

    public synchronized void open() {
        open = true;
        admit();
    }

    /** Discards the queued actions and waits up to the timeout for the running ones. */
    public synchronized void stop(Duration patience) {
        ended = true;
        live.clear();
        backlog.clear();
        long end = System.nanoTime() + patience.toNanos();
        try {
            while (taken > 0 && System.nanoTime() < end) {
                wait(Math.max(1, Duration.ofNanos(end - System.nanoTime()).toMillis()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public synchronized int waiting() {
        return live.size() + backlog.size();
    }

    public synchronized int running() {
        return taken;
    }

    private void admit() {
        while (open && taken < most && waiting() > 0) {
            boolean fromBacklog = backlog.size() > 0 && (live.size() == 0 || overtakes == MAX_OVERTAKES);
            overtakes = fromBacklog || backlog.size() == 0 ? 0 : overtakes + 1;
            Work next = (fromBacklog ? backlog : live).next();
            taken++;
            Thread.ofVirtual().name(next.line() + " " + next.resource()).start(() -> run(next.action()));
        }
    }

    private void run(Runnable action) {
        try {
            action.run();
        } finally {
            end();
        }
    }

    private synchronized void end() {
        taken--;
        admit();
        notifyAll();
    }
}
