package io.davit.apiserver.flowcontrol;

import io.davit.registry.metrics.FlowMetrics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.MonoSink;

/**
 * The seats and queues of a priority level.
 *
 * <p>Uses fair queuing: the queue that has consumed the least seat time is served first. An empty queue restarts at the
 * current virtual time, so it cannot accumulate credit. A request's duration is estimated at dispatch and corrected on
 * completion.
 */
final class PriorityLevel {

    /** The weight of the latest request in the moving average of durations. */
    private static final double NEWEST = 0.1;

    /** The decay factor of past demand per adjustment period. */
    private static final double MEMORY = 0.977;

    private final Map<Integer, Queue> queues = new HashMap<>();
    private final TreeSet<Queue> waiting = new TreeSet<>(
            Comparator.comparingDouble((Queue queue) -> queue.had).thenComparingInt(queue -> queue.index));
    private final LongAdder shownSeats;

    private LevelSpec spec;
    private int seats;
    private int taken;
    private int wanted;
    private int peak;
    private double need;
    private double now;
    private double usual = 1e6;

    /** A FIFO queue of waiting requests. */
    static final class Queue {

        private final int index;
        private final Deque<Waiter> line = new ArrayDeque<>();
        private int running;
        private double had;

        private Queue(int index) {
            this.index = index;
        }
    }

    PriorityLevel(LevelSpec spec) {
        this.spec = spec;
        this.shownSeats = FlowMetrics.SEATS.with(spec.name());
    }

    synchronized LevelSpec spec() {
        return spec;
    }

    synchronized void spec(LevelSpec other) {
        spec = other;
    }

    /** Returns a seat if the request need not wait, otherwise null. */
    @Nullable
    Seat take(FlowCells cells, int width) {
        synchronized (this) {
            if (!waiting.isEmpty() || !fits(width)) {
                return null;
            }
            sit(width);
        }
        return seat(cells, width, null);
    }

    private boolean fits(int width) {
        // a request that is wider than the level runs alone
        return taken + width <= seats || (taken == 0 && seats > 0);
    }

    private void sit(int width) {
        taken += width;
        peak = Math.max(peak, taken + wanted);
    }

    private Seat seat(FlowCells cells, int width, @Nullable Queue queue) {
        cells.begin(width);
        long began = System.nanoTime();
        return new Seat(() -> {
            long nanos = System.nanoTime() - began;
            cells.end(width, nanos);
            free(width, nanos, queue);
        });
    }

    private void free(int width, long nanos, @Nullable Queue queue) {
        List<Waiter> next;
        synchronized (this) {
            taken -= width;
            if (queue != null) {
                queue.running--;
                charge(queue, (nanos - usual) * width);
            }
            usual += NEWEST * (nanos - usual);
            next = call();
        }
        tell(next);
    }

    private void charge(Queue queue, double time) {
        boolean waits = waiting.remove(queue);
        queue.had = Math.max(0, queue.had + time);
        if (waits) {
            waiting.add(queue);
        } else if (queue.running == 0) {
            queues.remove(queue.index);
        }
    }

    /** Dispatches queued requests to free seats. */
    private List<Waiter> call() {
        List<Waiter> called = new ArrayList<>();
        while (!waiting.isEmpty() && fits(waiting.first().line.getFirst().width)) {
            Queue queue = waiting.removeFirst();
            Waiter waiter = queue.line.removeFirst();
            now = Math.max(now, queue.had);
            queue.had += usual * waiter.width;
            queue.running++;
            if (!queue.line.isEmpty()) {
                waiting.add(queue);
            }
            wanted -= waiter.width;
            sit(waiter.width);
            waiter.seat = seat(waiter.cells, waiter.width, queue);
            called.add(waiter);
        }
        return called;
    }

    private static void tell(List<Waiter> called) {
        for (Waiter waiter : called) {
            waiter.cells.waiting.decrement();
            waiter.cells.waited.add(System.nanoTime() - waiter.since);
            Seat seat = waiter.seat;
            if (seat != null) {
                waiter.tell(seat);
            }
        }
    }

    /**
     * Adds a request to the shortest queue of its flow. Returns null if that queue is full.
     *
     * @param thread the executor on which the request resumes
     */
    @Nullable
    Waiter join(String schema, String flow, FlowCells cells, int width, Executor thread, MonoSink<Seat> sink) {
        Waiter waiter;
        List<Waiter> next;
        synchronized (this) {
            Queue shortest = null;
            for (int index : Hand.of(schema, flow, spec.queues(), spec.handSize())) {
                Queue queue = queues.getOrDefault(index, new Queue(index));
                if (shortest == null || queue.line.size() < shortest.line.size()) {
                    shortest = queue;
                }
            }
            if (shortest == null || shortest.line.size() >= spec.queueLength()) {
                return null;
            }
            queues.put(shortest.index, shortest);
            if (shortest.line.isEmpty()) {
                shortest.had = Math.max(shortest.had, now);
            }
            waiter = new Waiter(cells, width, shortest, thread, sink);
            shortest.line.addLast(waiter);
            waiting.add(shortest);
            wanted += width;
            peak = Math.max(peak, taken + wanted);
            cells.waiting.increment();
            // a seat may have been freed since the request last checked
            next = call();
        }
        tell(next);
        return waiter;
    }

    /** Removes a request from its queue. Returns false if it was already dispatched. */
    synchronized boolean leave(Waiter waiter) {
        if (waiter.seat != null || !waiter.queue.line.remove(waiter)) {
            return false;
        }
        wanted -= waiter.width;
        if (waiter.queue.line.isEmpty()) {
            waiting.remove(waiter.queue);
            charge(waiter.queue, 0);
        }
        waiter.cells.waiting.decrement();
        waiter.cells.waitedInVain.add(System.nanoTime() - waiter.since);
        return true;
    }

    /** Returns the peak seat demand since the previous call. */
    synchronized int peak() {
        int most = peak;
        peak = taken + wanted;
        need = Math.max(most, MEMORY * need + (1 - MEMORY) * most);
        return most;
    }

    synchronized double need() {
        return need;
    }

    /** Sets the current concurrency limit. */
    void seats(int number) {
        List<Waiter> next;
        synchronized (this) {
            shownSeats.add((long) number - seats);
            seats = number;
            next = call();
        }
        tell(next);
    }
}
