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

/** The way of the requests of one schema to a seat. */
public final class Flow {

    /** A quarter of the time that a request has in all. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final FlowSchema schema;
    private final PriorityLevel level;
    private final String levelUid;
    private final boolean exempt;
    private final FlowCells cells;
    private final Runnable whenFull;

    /** @param whenFull is told when a request finds no seat, before it waits */
    Flow(FlowSchema schema, PriorityLevel level, Runnable whenFull) {
        this.schema = schema;
        this.level = level;
        this.levelUid = level.spec().uid();
        this.exempt = level.spec().exempt();
        this.cells = new FlowCells(level.spec().name(), schema.name());
        this.whenFull = whenFull;
    }

    boolean takes(Caller caller, RequestInfo request) {
        return schema.matches(caller, request);
    }

    /** Whether its requests never wait. */
    public boolean isExempt() {
        return exempt;
    }

    public String schemaUid() {
        return schema.uid();
    }

    public String levelUid() {
        return levelUid;
    }

    /**
     * A seat at once, if there is one.
     *
     * @param width how many places it takes
     */
    public @Nullable Seat take(int width) {
        if (exempt) {
            cells.dispatched.increment();
            return Seat.NONE;
        }
        return level.take(cells, width);
    }

    /**
     * A seat as soon as it is the request's turn, told on its own event loop.
     *
     * @return fails with {@code TooManyRequests} when too many others are there
     */
    public Mono<Seat> await(Caller caller, RequestInfo request, int width, EventLoop loop) {
        whenFull.run();
        String flow = schema.flow(caller, request);
        return Mono.create(sink -> join(flow, width, loop, sink));
    }

    private void join(String flow, int width, EventLoop loop, MonoSink<Seat> sink) {
        if (level.spec().queues() == 0) {
            // those that were full may have become larger just now
            Seat seat = level.take(cells, width);
            if (seat == null) {
                refuse(sink, "concurrency-limit");
            } else {
                sink.success(seat);
            }
            return;
        }
        Waiter waiter = level.join(schema.name(), flow, cells, width, loop, sink);
        if (waiter == null) {
            refuse(sink, "queue-full");
            return;
        }
        Future<?> end = loop.schedule(
                () -> {
                    if (level.leave(waiter)) {
                        refuse(sink, "time-out");
                    }
                },
                PATIENCE.toMillis(),
                TimeUnit.MILLISECONDS);
        sink.onCancel(() -> {
            Seat seat = level.leave(waiter) ? null : waiter.seat;
            if (seat != null) {
                seat.free();
            }
        });
        sink.onDispose(() -> end.cancel(false));
    }

    private void refuse(MonoSink<Seat> sink, String reason) {
        cells.rejected(reason);
        sink.error(new ApiException(
                Reason.TOO_MANY_REQUESTS,
                "Too many requests, please try again later.",
                Details.of("", "", "").withRetryAfter(1)));
    }
}
