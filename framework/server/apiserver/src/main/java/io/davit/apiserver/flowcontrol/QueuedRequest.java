package io.davit.apiserver.flowcontrol;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.MonoSink;

/** A queued request. All state is guarded by the lock of its priority level, except for the dispatch notification. */
final class QueuedRequest {

    final FlowMeters meters;
    final int width;
    final long enqueueNanos = System.nanoTime();
    final PriorityLevel.Queue queue;

    private final Executor executor;
    private final MonoSink<Seat> sink;

    @Nullable
    Seat seat;

    /**
     * @param executor the executor on which the request resumes
     */
    QueuedRequest(FlowMeters meters, int width, PriorityLevel.Queue queue, Executor executor, MonoSink<Seat> sink) {
        this.meters = meters;
        this.width = width;
        this.queue = queue;
        this.executor = executor;
        this.sink = sink;
    }

    /** Resumes the request on its own executor, not on the thread that freed the seat. */
    void dispatch(Seat assigned) {
        try {
            executor.execute(() -> sink.success(assigned));
        } catch (RuntimeException e) {
            // the server has stopped
            assigned.release();
        }
    }
}
