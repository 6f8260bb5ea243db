package io.davit.node.server;

import io.netty.channel.Channel;
import java.util.concurrent.atomic.AtomicInteger;

/** How much of what came on a connection nobody has read yet. A connection with too much of it is not read further for a while. */
final class Backlog {

    private static final int MOST = 256 * 1024;

    private final Channel channel;
    private final AtomicInteger bytes = new AtomicInteger();

    Backlog(Channel channel) {
        this.channel = channel;
    }

    void grow(int by) {
        if (bytes.addAndGet(by) > MOST) {
            channel.config().setAutoRead(false);
        }
    }

    void shrink(int by) {
        if (bytes.addAndGet(-by) <= MOST / 2) {
            channel.config().setAutoRead(true);
        }
    }
}
