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
    private static final double SMOOTHING_FACTOR = 0.1;

    /** The decay factor of past demand per adjustment period. */
    private static final double DEMAND_DECAY = 0.977;

    private final Map<Integer, Queue> queues = new HashMap<>();
    private final TreeSet<Queue> nonEmptyQueues = new TreeSet<>(
            Comparator.comparingDouble((Queue queue) -> queue.virtualTime).thenComparingInt(queue -> queue.index));
    private final LongAdder seatsGauge;

    private PriorityLevelSpec spec;
    private int seats;
    private int seatsInUse;
    private int seatsWaiting;
    private int peak;
    private double seatDemand;
    private double now;
    private double averageNanos = 1e6;

    /** A FIFO queue of waiting requests. */
    static final class Queue {

        private final int index;
        private final Deque<QueuedRequest> line = new ArrayDeque<>();
        private int running;
        private double virtualTime;

        private Queue(int index) {
            this.index = index;
        }
    }

    PriorityLevel(PriorityLevelSpec spec) {
        this.spec = spec;
        this.seatsGauge = FlowMetrics.SEATS.with(spec.name());
    }

    synchronized PriorityLevelSpec spec() {
        return spec;
    }

    synchronized void spec(PriorityLevelSpec other) {
        spec = other;
    }

    /** Returns a seat if the request need not wait, otherwise null. */
    @Nullable
    Seat tryAcquire(FlowMeters meters, int width) {
        synchronized (this) {
            if (!nonEmptyQueues.isEmpty() || !fits(width)) {
                return null;
            }
            sit(width);
        }
        return seat(meters, width, null);
    }

    private boolean fits(int width) {
        // a request that is wider than the level runs alone
        return seatsInUse + width <= seats || (seatsInUse == 0 && seats > 0);
    }

    private void sit(int width) {
        seatsInUse += width;
        peak = Math.max(peak, seatsInUse + seatsWaiting);
    }

    private Seat seat(FlowMeters meters, int width, @Nullable Queue queue) {
        meters.recordStart(width);
        long startTime = System.nanoTime();
        return new Seat(() -> {
            long nanos = System.nanoTime() - startTime;
            meters.recordFinish(width, nanos);
            free(width, nanos, queue);
        });
    }

    private void free(int width, long nanos, @Nullable Queue queue) {
        List<QueuedRequest> next;
        synchronized (this) {
            seatsInUse -= width;
            if (queue != null) {
                queue.running--;
                charge(queue, (nanos - averageNanos) * width);
            }
            averageNanos += SMOOTHING_FACTOR * (nanos - averageNanos);
            next = call();
        }
        notifyDispatched(next);
    }

    private void charge(Queue queue, double time) {
        boolean waits = nonEmptyQueues.remove(queue);
        queue.virtualTime = Math.max(0, queue.virtualTime + time);
        if (waits) {
            nonEmptyQueues.add(queue);
        } else if (queue.running == 0) {
            queues.remove(queue.index);
        }
    }

    /** Dispatches queued requests to free seats. */
    private List<QueuedRequest> call() {
        List<QueuedRequest> called = new ArrayList<>();
        while (!nonEmptyQueues.isEmpty() && fits(nonEmptyQueues.first().line.getFirst().width)) {
            Queue queue = nonEmptyQueues.removeFirst();
            QueuedRequest queuedRequest = queue.line.removeFirst();
            now = Math.max(now, queue.virtualTime);
            queue.virtualTime += averageNanos * queuedRequest.width;
            queue.running++;
            if (!queue.line.isEmpty()) {
                nonEmptyQueues.add(queue);
            }
            seatsWaiting -= queuedRequest.width;
            sit(queuedRequest.width);
            queuedRequest.seat = seat(queuedRequest.meters, queuedRequest.width, queue);
            called.add(queuedRequest);
        }
        return called;
    }

    private static void notifyDispatched(List<QueuedRequest> called) {
        for (QueuedRequest queuedRequest : called) {
            queuedRequest.meters.waiting.decrement();
            queuedRequest.meters.waitDuration.add(System.nanoTime() - queuedRequest.since);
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
    QueuedRequest join(String schema, String flow, FlowMeters meters, int width, Executor thread, MonoSink<Seat> sink) {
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
                shortest.virtualTime = Math.max(shortest.virtualTime, now);
            }
            queuedRequest = new QueuedRequest(meters, width, shortest, thread, sink);
            shortest.line.addLast(queuedRequest);
            nonEmptyQueues.add(shortest);
            seatsWaiting += width;
            peak = Math.max(peak, seatsInUse + seatsWaiting);
            meters.waiting.increment();
            // a seat may have been freed since the request last checked
            next = call();
        }
        notifyDispatched(next);
        return queuedRequest;
    }

    /** Removes a request from its queue. Returns false if it was already dispatched. */
    synchronized boolean leave(QueuedRequest queuedRequest) {
        if (queuedRequest.seat != null || !queuedRequest.queue.line.remove(queuedRequest)) {
            return false;
        }
        seatsWaiting -= queuedRequest.width;
        if (queuedRequest.queue.line.isEmpty()) {
            nonEmptyQueues.remove(queuedRequest.queue);
            charge(queuedRequest.queue, 0);
        }
        queuedRequest.meters.waiting.decrement();
        queuedRequest.meters.waitedInVain.add(System.nanoTime() - queuedRequest.since);
        return true;
    }

    /** Returns the peak seat demand since the previous call. */
    synchronized int peak() {
        int max = peak;
        peak = seatsInUse + seatsWaiting;
        seatDemand = Math.max(max, DEMAND_DECAY * seatDemand + (1 - DEMAND_DECAY) * max);
        return max;
    }

    synchronized double seatDemand() {
        return seatDemand;
    }

    /** Sets the current concurrency limit. */
    void seats(int number) {
        List<QueuedRequest> next;
        synchronized (this) {
            seatsGauge.add((long) number - seats);
            seats = number;
            next = call();
        }
        notifyDispatched(next);
    }
}
