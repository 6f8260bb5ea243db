package io.davit.apiserver.flowcontrol;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.MonoSink;

/** A request that waits for its turn. All but the telling belongs to the lock of its priority level. */
final class Waiter {

    final FlowCells cells;
    final int width;
    final long since = System.nanoTime();
    final PriorityLevel.Queue queue;

    private final Executor thread;
    private final MonoSink<Seat> sink;

    @Nullable
    Seat seat;

    /** @param thread where the request goes on */
    Waiter(FlowCells cells, int width, PriorityLevel.Queue queue, Executor thread, MonoSink<Seat> sink) {
        this.cells = cells;
        this.width = width;
        this.queue = queue;
        this.thread = thread;
        this.sink = sink;
    }

    /** It is its turn. Whoever has freed the seat has other things to do than to answer it. */
    void tell(Seat itsSeat) {
        try {
            thread.execute(() -> sink.success(itsSeat));
        } catch (RuntimeException e) {
            // the server has stopped
            itsSeat.free();
        }
    }
}
