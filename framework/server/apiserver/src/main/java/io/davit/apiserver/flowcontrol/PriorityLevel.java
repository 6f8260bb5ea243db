package io.davit.apiserver.flowcontrol;

import io.davit.registry.metrics.FlowControlMetrics;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.model.snapshots.Unit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Executor;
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

    private final Map<Integer, Queue> queuesByIndex = new HashMap<>();
    private final TreeSet<Queue> nonEmptyQueues = new TreeSet<>(
            Comparator.comparingDouble((Queue queue) -> queue.virtualTime).thenComparingInt(queue -> queue.index));
    private final GaugeDataPoint seatLimitGauge;

    private PriorityLevelSpec spec;
    private int seatLimit;
    private int seatsInUse;
    private int seatsWaiting;
    private int peakDemand;
    private double smoothedSeatDemand;
    private double currentVirtualTime;
    private double averageExecutionNanos = 1e6;

    /** A FIFO queue of waiting requests. */
    static final class Queue {

        private final int index;
        private final Deque<QueuedRequest> requests = new ArrayDeque<>();
        private int executingCount;
        private double virtualTime;

        private Queue(int index) {
            this.index = index;
        }
    }

    PriorityLevel(PriorityLevelSpec spec) {
        this.spec = spec;
        this.seatLimitGauge = FlowControlMetrics.CURRENT_LIMIT_SEATS.withLabels(spec.name());
    }

    synchronized PriorityLevelSpec spec() {
        return spec;
    }

    synchronized void setSpec(PriorityLevelSpec other) {
        spec = other;
    }

    /** Returns a seat if the request need not wait, otherwise null. */
    @Nullable
    Seat tryAcquire(FlowMeters meters, int width) {
        synchronized (this) {
            if (!nonEmptyQueues.isEmpty() || !hasCapacityFor(width)) {
                return null;
            }
            occupySeats(width);
        }
        return newSeat(meters, width, null);
    }

    private boolean hasCapacityFor(int width) {
        // a request that is wider than the level runs alone
        return seatsInUse + width <= seatLimit || (seatsInUse == 0 && seatLimit > 0);
    }

    private void occupySeats(int width) {
        seatsInUse += width;
        peakDemand = Math.max(peakDemand, seatsInUse + seatsWaiting);
    }

    private Seat newSeat(FlowMeters meters, int width, @Nullable Queue queue) {
        meters.recordStart(width);
        long startTime = System.nanoTime();
        return new Seat(() -> {
            long nanos = System.nanoTime() - startTime;
            meters.recordFinish(width, nanos);
            releaseSeats(width, nanos, queue);
        });
    }

    private void releaseSeats(int width, long nanos, @Nullable Queue queue) {
        List<QueuedRequest> next;
        synchronized (this) {
            seatsInUse -= width;
            if (queue != null) {
                queue.executingCount--;
                addVirtualTime(queue, (nanos - averageExecutionNanos) * width);
            }
            averageExecutionNanos += SMOOTHING_FACTOR * (nanos - averageExecutionNanos);
            next = dispatchQueued();
        }
        notifyDispatched(next);
    }

    private void addVirtualTime(Queue queue, double time) {
        boolean hasWaiting = nonEmptyQueues.remove(queue);
        queue.virtualTime = Math.max(0, queue.virtualTime + time);
        if (hasWaiting) {
            nonEmptyQueues.add(queue);
        } else if (queue.executingCount == 0) {
            queuesByIndex.remove(queue.index);
        }
    }

    /** Dispatches queued requests to free seats. */
    private List<QueuedRequest> dispatchQueued() {
        List<QueuedRequest> dispatched = new ArrayList<>();
        while (!nonEmptyQueues.isEmpty()
                && hasCapacityFor(nonEmptyQueues.first().requests.getFirst().width)) {
            Queue queue = nonEmptyQueues.removeFirst();
            QueuedRequest queuedRequest = queue.requests.removeFirst();
            currentVirtualTime = Math.max(currentVirtualTime, queue.virtualTime);
            queue.virtualTime += averageExecutionNanos * queuedRequest.width;
            queue.executingCount++;
            if (!queue.requests.isEmpty()) {
                nonEmptyQueues.add(queue);
            }
            seatsWaiting -= queuedRequest.width;
            occupySeats(queuedRequest.width);
            queuedRequest.seat = newSeat(queuedRequest.meters, queuedRequest.width, queue);
            dispatched.add(queuedRequest);
        }
        return dispatched;
    }

    private static void notifyDispatched(List<QueuedRequest> requests) {
        for (QueuedRequest queuedRequest : requests) {
            queuedRequest.meters.waitingRequests.dec();
            queuedRequest.meters.waitDuration.observe(
                    Unit.nanosToSeconds(System.nanoTime() - queuedRequest.enqueueNanos));
            Seat seat = queuedRequest.seat;
            if (seat != null) {
                queuedRequest.dispatch(seat);
            }
        }
    }

    /**
     * Adds a request to the shortest queue of its flow. Returns null if that queue is full.
     *
     * @param executor the executor on which the request resumes
     */
    @Nullable
    QueuedRequest enqueue(
            String schema, String flow, FlowMeters meters, int width, Executor executor, MonoSink<Seat> sink) {
        QueuedRequest queuedRequest;
        List<QueuedRequest> next;
        synchronized (this) {
            Queue shortest = null;
            for (int index : ShuffleSharding.dealHand(schema, flow, spec.queueCount(), spec.handSize())) {
                Queue queue = queuesByIndex.getOrDefault(index, new Queue(index));
                if (shortest == null || queue.requests.size() < shortest.requests.size()) {
                    shortest = queue;
                }
            }
            if (shortest == null || shortest.requests.size() >= spec.queueLengthLimit()) {
                return null;
            }
            queuesByIndex.put(shortest.index, shortest);
            if (shortest.requests.isEmpty()) {
                shortest.virtualTime = Math.max(shortest.virtualTime, currentVirtualTime);
            }
            queuedRequest = new QueuedRequest(meters, width, shortest, executor, sink);
            shortest.requests.addLast(queuedRequest);
            nonEmptyQueues.add(shortest);
            seatsWaiting += width;
            peakDemand = Math.max(peakDemand, seatsInUse + seatsWaiting);
            meters.waitingRequests.inc();
            // a seat may have been freed since the request last checked
            next = dispatchQueued();
        }
        notifyDispatched(next);
        return queuedRequest;
    }

    /** Removes a request from its queue. Returns false if it was already dispatched. */
    synchronized boolean dequeue(QueuedRequest queuedRequest) {
        if (queuedRequest.seat != null || !queuedRequest.queue.requests.remove(queuedRequest)) {
            return false;
        }
        seatsWaiting -= queuedRequest.width;
        if (queuedRequest.queue.requests.isEmpty()) {
            nonEmptyQueues.remove(queuedRequest.queue);
            addVirtualTime(queuedRequest.queue, 0);
        }
        queuedRequest.meters.waitingRequests.dec();
        queuedRequest.meters.rejectedWaitDuration.observe(
                Unit.nanosToSeconds(System.nanoTime() - queuedRequest.enqueueNanos));
        return true;
    }

    /** Returns the peak seat demand since the previous call. */
    synchronized int getAndResetPeakDemand() {
        int max = peakDemand;
        peakDemand = seatsInUse + seatsWaiting;
        smoothedSeatDemand = Math.max(max, DEMAND_DECAY * smoothedSeatDemand + (1 - DEMAND_DECAY) * max);
        return max;
    }

    synchronized double smoothedSeatDemand() {
        return smoothedSeatDemand;
    }

    /** Sets the current concurrency limit. */
    void setSeatLimit(int newLimit) {
        List<QueuedRequest> next;
        synchronized (this) {
            seatLimitGauge.inc((double) newLimit - seatLimit);
            seatLimit = newLimit;
            next = dispatchQueued();
        }
        notifyDispatched(next);
    }
}
