package io.davit.kubelet.server;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdyPingFrame;
import io.netty.handler.codec.spdy.DefaultSpdyRstStreamFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynReplyFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyFrame;
import io.netty.handler.codec.spdy.SpdyHeaders;
import io.netty.handler.codec.spdy.SpdyPingFrame;
import io.netty.handler.codec.spdy.SpdyRstStreamFrame;
import io.netty.handler.codec.spdy.SpdyStreamStatus;
import io.netty.handler.codec.spdy.SpdySynReplyFrame;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The streams that a client opens over SPDY. As in the Go library that these clients use, there are no flow control
 * windows: backpressure applies to the entire connection.
 */
final class SpdyStreams extends SimpleChannelInboundHandler<SpdyFrame> {

    private static final int MAX_STREAMS = 2_000;

    private final BlockingChannelWriter writer;
    private final Backpressure backpressure;
    private final Map<Integer, Stream> streamsById = new ConcurrentHashMap<>();
    private final BlockingQueue<Stream> acceptQueue = new LinkedBlockingQueue<>();

    SpdyStreams(BlockingChannelWriter writer) {
        this.writer = writer;
        this.backpressure = new Backpressure(writer.channel());
    }

    /** One stream. Closing it ends the output and discards further input. */
    final class Stream implements AutoCloseable {

        private final int id;
        private final SpdyHeaders headers;
        private final InboundStream inboundStream = new InboundStream(backpressure);

        private Stream(int id, SpdyHeaders headers) {
            this.id = id;
            this.headers = headers;
        }

        /** Returns a header, or an empty string if it is absent. */
        String header(String name) {
            return Objects.requireNonNullElse(headers.getAsString(name), "");
        }

        InputStream in() {
            return inboundStream;
        }

        OutputStream out() {
            return new ChunkedOutputStream(
                    chunk -> writer.send(new DefaultSpdyDataFrame(id, Unpooled.wrappedBuffer(chunk))));
        }

        @Override
        public void close() throws IOException {
            if (streamsById.remove(id, this)) {
                inboundStream.close();
                writer.send(new DefaultSpdyDataFrame(id).setLast(true));
            }
        }
    }

    /** Waits for the next stream that the client opens. */
    Stream accept() throws InterruptedException {
        return acceptQueue.take();
    }

    /** Waits for the next stream, and returns null on timeout. */
    @Nullable
    Stream poll(long seconds) throws InterruptedException {
        return acceptQueue.poll(seconds, TimeUnit.SECONDS);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client has disconnected
    protected void channelRead0(ChannelHandlerContext context, SpdyFrame frame) {
        switch (frame) {
            case SpdySynStreamFrame syn -> openStream(context, syn);
            case SpdyDataFrame data -> {
                Stream stream = streamsById.get(data.streamId());
                if (stream != null) {
                    stream.inboundStream.append(ByteBufUtil.getBytes(data.content()));
                    if (data.isLast()) {
                        stream.inboundStream.finish();
                    }
                }
            }
            case SpdyRstStreamFrame reset -> {
                Stream stream = streamsById.remove(reset.streamId());
                if (stream != null) {
                    stream.inboundStream.finish();
                }
            }
            case SpdyPingFrame ping -> context.writeAndFlush(new DefaultSpdyPingFrame(ping.id()));
            default -> {
                // ignores SETTINGS, WINDOW_UPDATE and GOAWAY
            }
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // as above
    private void openStream(ChannelHandlerContext context, SpdySynStreamFrame syn) {
        if (streamsById.size() >= MAX_STREAMS || syn.isInvalid()) {
            context.writeAndFlush(new DefaultSpdyRstStreamFrame(syn.streamId(), SpdyStreamStatus.REFUSED_STREAM));
            return;
        }
        Stream stream = new Stream(syn.streamId(), syn.headers());
        streamsById.put(syn.streamId(), stream);
        if (syn.isLast()) {
            stream.inboundStream.finish();
        }
        SpdySynReplyFrame reply = new DefaultSpdySynReplyFrame(syn.streamId());
        // Clients cannot parse a frame without headers.
        reply.headers().set("status", "200");
        context.writeAndFlush(reply);
        acceptQueue.add(stream);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        streamsById.values().forEach(stream -> stream.inboundStream.finish());
        context.fireChannelInactive();
    }
}
