package io.davit.operator.runtime.event;

import io.davit.operator.runtime.schedule.Platform;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Sends Events sequentially, which preserves their order and limits the load on the API server. New Events are dropped
 * while 1,000 are queued, as in client-go.
 */
final class EventSender {

    private static final int MAX_QUEUED_EVENTS = 1000;

    private final Queue<Runnable> queue = new ArrayDeque<>();
    private final Platform platform;

    /** Completes when the queue is empty and its last Event has been sent. */
    private CompletableFuture<Boolean> drained = CompletableFuture.completedFuture(true);

    EventSender(Platform platform) {
        this.platform = platform;
    }

    /** @return false if it is dropped */
    synchronized boolean offer(Runnable event) {
        if (queue.size() == MAX_QUEUED_EVENTS) {
            return false;
        }
        queue.add(event);
        if (drained.isDone()) {
            drained = new CompletableFuture<>();
            platform.start("event-recorder", this::sendQueued);
        }
        return true;
    }

    private void sendQueued() {
        for (Runnable event = pollNext(); event != null; event = pollNext()) {
            event.run();
        }
    }

    private synchronized @Nullable Runnable pollNext() {
        Runnable next = queue.poll();
        if (next == null) {
            drained.complete(true);
        }
        return next;
    }

    /** Waits until the queued Events have been sent, up to a deadline of {@link Platform#nanoTime}. */
    void flush(long deadlineNanos) {
        try {
            platform.await(drained(), Duration.ofNanos(deadlineNanos - platform.nanoTime()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized CompletableFuture<Boolean> drained() {
        return drained;
    }
}
