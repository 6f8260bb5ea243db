package io.davit.operator.runtime.event;

import io.davit.operator.runtime.schedule.Platform;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Sends Events sequentially, which preserves their order and limits the load on the API server. New Events are dropped
 * while 1,000 are queued, as in client-go.
 */
final class EventSender {

    private static final int MAX_QUEUED_EVENTS = 1000;

    private final Queue<Runnable> queue = new ArrayDeque<>();
    private final Platform platform;
    private boolean sending;

    EventSender(Platform platform) {
        this.platform = platform;
    }

    /** @return false if it is dropped */
    synchronized boolean offer(Runnable event) {
        if (queue.size() == MAX_QUEUED_EVENTS) {
            return false;
        }
        queue.add(event);
        if (!sending) {
            sending = true;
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
        sending = next != null;
        return next;
    }
}
