package io.davit.operator.runtime.schedule;

import java.time.Duration;

/**
 * Decides which resource is reconciled next: a few at once, what changed now before the backlog of a start, operators and controllers in turn,
 * and none while another replica is the leader.
 *
 * <p>Whoever has a turn gets a virtual thread; whoever waits costs next to nothing, so that a hundred thousand may.
 */
public final class Turns {

    private final int most;
    private final Lines<Work> live = new Lines<>();
    private final Lines<Work> backlog = new Lines<>();
    private int taken;
    private boolean open;
    private boolean ended;

    public Turns(int most) {
        this.most = most;
    }

    private record Work(String line, Object resource, Runnable action) {}

    /**
     * Runs an action when its turn comes; never, if the application stops before.
     *
     * @param line whose turn it is, such as the name of the operator; a resource waits in it once at most
     */
    synchronized void add(String line, Object resource, boolean fromBacklog, Runnable action) {
        if (!ended) {
            (fromBacklog ? backlog : live).add(line, resource, new Work(line, resource, action));
            admit();
        }
    }

    /** Something happened to the resource: if it waits in the backlog, it comes to the live ones. */
    synchronized void hurry(String line, Object resource) {
        Work work = backlog.remove(line, resource);
        if (work != null) {
            live.add(line, resource, work);
        }
    }

    /** Lets nobody begin until {@link #open}. */
    public synchronized void close() {
        open = false;
    }

    public synchronized void open() {
        open = true;
        admit();
    }

    /** Sends away all who wait, and returns when those who have a turn are done, or after this time. */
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
            Work next = (live.size() > 0 ? live : backlog).next();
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
