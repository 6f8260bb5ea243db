package io.davit.node.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.io.InterruptedIOException;

/** The way to a client for threads that may wait: each message is on its way before the next one is made. */
final class Outlet {

    private final Channel channel;

    Outlet(Channel channel) {
        this.channel = channel;
    }

    Channel channel() {
        return channel;
    }

    void send(Object message) throws IOException {
        ChannelFuture sent = channel.writeAndFlush(message);
        try {
            sent.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the client is gone");
        }
        if (!sent.isSuccess()) {
            throw new IOException("the client is gone", sent.cause());
        }
    }
}
