package io.davit.kubelet.server;

import io.netty.channel.Channel;
import java.util.concurrent.atomic.AtomicInteger;

/** Applies backpressure: counts a connection's unread bytes, and pauses reading while there are too many. */
final class Backpressure {

    private static final int MAX_PENDING_BYTES = 256 * 1024;

    private final Channel channel;
    private final AtomicInteger pendingBytes = new AtomicInteger();

    Backpressure(Channel channel) {
        this.channel = channel;
    }

    void onReceived(int bytes) {
        if (pendingBytes.addAndGet(bytes) > MAX_PENDING_BYTES) {
            channel.config().setAutoRead(false);
        }
    }

    void onConsumed(int bytes) {
        if (pendingBytes.addAndGet(-bytes) <= MAX_PENDING_BYTES / 2) {
            channel.config().setAutoRead(true);
        }
    }
}
