package io.davit.apiserver.flowcontrol;

import io.davit.apiserver.request.RequestInfo;
import io.davit.model.error.ApiException;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.registry.request.Caller;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/** Acquires seats for the requests that match one FlowSchema. */
public final class Flow {

    /** The maximum time in a queue: a quarter of the default request timeout. */
    private static final Duration MAX_QUEUE_WAIT = Duration.ofSeconds(15);

    private final FlowSchema flowSchema;
    private final PriorityLevel priorityLevel;
    private final String priorityLevelUid;
    private final boolean exempt;
    private final FlowMeters meters;
    private final Runnable onQueueFull;

    /**
     * @param onQueueFull called when no seat is free, before the request is queued
     */
    Flow(FlowSchema flowSchema, PriorityLevel priorityLevel, Runnable onQueueFull) {
        this.flowSchema = flowSchema;
        this.priorityLevel = priorityLevel;
        this.priorityLevelUid = priorityLevel.spec().uid();
        this.exempt = priorityLevel.spec().exempt();
        this.meters = new FlowMeters(priorityLevel.spec().name(), flowSchema.name());
        this.onQueueFull = onQueueFull;
    }

    boolean matches(Caller caller, RequestInfo request) {
        return flowSchema.matches(caller, request);
    }

    /** Whether its requests never wait. */
    public boolean isExempt() {
        return exempt;
    }

    public String flowSchemaUid() {
        return flowSchema.uid();
    }

    public String priorityLevelUid() {
        return priorityLevelUid;
    }

    /**
     * Returns a seat if one is free immediately, otherwise null.
     *
     * @param width the number of seats that the request occupies
     */
    public @Nullable Seat tryAcquire(int width) {
        if (exempt) {
            meters.dispatchedRequests.inc();
            return Seat.NONE;
        }
        return priorityLevel.tryAcquire(meters, width);
    }

    /**
     * Queues the request, and emits its seat on the request's event loop.
     *
     * @return the seat, or a {@code TooManyRequests} error if the request is rejected
     */
    public Mono<Seat> awaitSeat(Caller caller, RequestInfo request, int width, EventLoop loop) {
        onQueueFull.run();
        String distinguisher = flowSchema.flowDistinguisher(caller, request);
        return Mono.create(sink -> enqueue(distinguisher, width, loop, sink));
    }

    private void enqueue(String distinguisher, int width, EventLoop loop, MonoSink<Seat> sink) {
        if (priorityLevel.spec().queueCount() == 0) {
            // the limit of a saturated level may have just been raised
            Seat seat = priorityLevel.tryAcquire(meters, width);
            if (seat == null) {
                reject(sink, "concurrency-limit");
            } else {
                sink.success(seat);
            }
            return;
        }
        QueuedRequest queuedRequest =
                priorityLevel.enqueue(flowSchema.name(), distinguisher, meters, width, loop, sink);
        if (queuedRequest == null) {
            reject(sink, "queue-full");
            return;
        }
        Future<?> timeoutTask = loop.schedule(
                () -> {
                    if (priorityLevel.dequeue(queuedRequest)) {
                        reject(sink, "time-out");
                    }
                },
                MAX_QUEUE_WAIT.toMillis(),
                TimeUnit.MILLISECONDS);
        sink.onCancel(() -> {
            Seat seat = priorityLevel.dequeue(queuedRequest) ? null : queuedRequest.seat;
            if (seat != null) {
                seat.release();
            }
        });
        sink.onDispose(() -> timeoutTask.cancel(false));
    }

    private void reject(MonoSink<Seat> sink, String reason) {
        meters.recordRejection(reason);
        sink.error(new ApiException(
                Reason.TOO_MANY_REQUESTS,
                "Too many requests, please try again later.",
                Details.of("", "", "").withRetryAfter(1)));
    }
}
