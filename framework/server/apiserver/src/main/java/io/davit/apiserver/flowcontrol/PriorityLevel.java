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

    private PriorityLevelSpec spec;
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
        private final Deque<QueuedRequest> line = new ArrayDeque<>();
        private int running;
        private double had;

        private Queue(int index) {
            this.index = index;
        }
    }

    PriorityLevel(PriorityLevelSpec spec) {
        this.spec = spec;
        this.shownSeats = FlowMetrics.SEATS.with(spec.name());
    }

    synchronized PriorityLevelSpec spec() {
        return spec;
    }

    synchronized void spec(PriorityLevelSpec other) {
        spec = other;
    }

    /** Returns a seat if the request need not wait, otherwise null. */
    @Nullable
    Seat take(FlowMeters cells, int width) {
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

    private Seat seat(FlowMeters cells, int width, @Nullable Queue queue) {
        cells.begin(width);
        long began = System.nanoTime();
        return new Seat(() -> {
            long nanos = System.nanoTime() - began;
            cells.end(width, nanos);
            free(width, nanos, queue);
        });
    }

    private void free(int width, long nanos, @Nullable Queue queue) {
        List<QueuedRequest> next;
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
    private List<QueuedRequest> call() {
        List<QueuedRequest> called = new ArrayList<>();
        while (!waiting.isEmpty() && fits(waiting.first().line.getFirst().width)) {
            Queue queue = waiting.removeFirst();
            QueuedRequest queuedRequest = queue.line.removeFirst();
            now = Math.max(now, queue.had);
            queue.had += usual * queuedRequest.width;
            queue.running++;
            if (!queue.line.isEmpty()) {
                waiting.add(queue);
            }
            wanted -= queuedRequest.width;
            sit(queuedRequest.width);
            queuedRequest.seat = seat(queuedRequest.cells, queuedRequest.width, queue);
            called.add(queuedRequest);
        }
        return called;
    }

    private static void tell(List<QueuedRequest> called) {
        for (QueuedRequest queuedRequest : called) {
            queuedRequest.cells.waiting.decrement();
            queuedRequest.cells.waited.add(System.nanoTime() - queuedRequest.since);
            Seat seat = queuedRequest.seat;
            if (seat != null) {
                queuedRequest.dispatch(seat);
            }
        }
    }

    /**
     * Adds a request to the shortest queue of its flow. Returns null if that queue is full.
     *
     * @param thread the executor on which the request resumes
     */
    @Nullable
    QueuedRequest join(String schema, String flow, FlowMeters cells, int width, Executor thread, MonoSink<Seat> sink) {
        QueuedRequest queuedRequest;
        List<QueuedRequest> next;
        synchronized (this) {
            Queue shortest = null;
            for (int index : ShuffleSharding.of(schema, flow, spec.queues(), spec.handSize())) {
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
            queuedRequest = new QueuedRequest(cells, width, shortest, thread, sink);
            shortest.line.addLast(queuedRequest);
            waiting.add(shortest);
            wanted += width;
            peak = Math.max(peak, taken + wanted);
            cells.waiting.increment();
            // a seat may have been freed since the request last checked
            next = call();
        }
        tell(next);
        return queuedRequest;
    }

    /** Removes a request from its queue. Returns false if it was already dispatched. */
    synchronized boolean leave(QueuedRequest queuedRequest) {
        if (queuedRequest.seat != null || !queuedRequest.queue.line.remove(queuedRequest)) {
            return false;
        }
        wanted -= queuedRequest.width;
        if (queuedRequest.queue.line.isEmpty()) {
            waiting.remove(queuedRequest.queue);
            charge(queuedRequest.queue, 0);
        }
        queuedRequest.cells.waiting.decrement();
        queuedRequest.cells.waitedInVain.add(System.nanoTime() - queuedRequest.since);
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
        List<QueuedRequest> next;
        synchronized (this) {
            shownSeats.add((long) number - seats);
            seats = number;
            next = call();
        }
        tell(next);
    }
}
