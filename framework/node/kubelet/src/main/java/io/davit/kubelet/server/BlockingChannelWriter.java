package io.davit.kubelet.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.io.InterruptedIOException;

/** Writes to a channel from blocking threads. Each write waits until its message is sent. */
final class BlockingChannelWriter {

    private final Channel channel;

    BlockingChannelWriter(Channel channel) {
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
            throw new InterruptedIOException("the client disconnected");
        }
        if (!sent.isSuccess()) {
            throw new IOException("the client disconnected", sent.cause());
        }
    }
}
