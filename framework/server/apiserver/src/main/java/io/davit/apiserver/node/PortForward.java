package io.davit.apiserver.node;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshakerFactory;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * Tunnels a connection to a pod's port through the node's port-forward WebSocket. Later handlers see only the pod, and
 * the channel becomes active for them once the pod is reached.
 *
 * <p>The WebSocket protocol runs in an embedded channel, which isolates its handlers from those in this pipeline.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/">Port-forward, with the protocol {@code
 *     v4.channel.k8s.io}</a>
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed operation closes the connection, which is reported
final class PortForward extends ChannelDuplexHandler {

    private static final String PROTOCOL = "v4.channel.k8s.io";
    private static final int MAX_FRAME_BYTES = 4 << 20;
    private static final int MAX_ERROR_BODY_BYTES = 64 * 1024;
    private static final int TIMEOUT_SECONDS = 10;

    private static final byte DATA_CHANNEL = 0;
    private static final byte ERROR_CHANNEL = 1;

    private final WebSocketClientHandshaker handshaker;
    private final EmbeddedChannel webSocketCodec =
            new EmbeddedChannel(new HttpClientCodec(), new HttpObjectAggregator(MAX_ERROR_BODY_BYTES));
    private boolean handshakeComplete;
    private boolean finished;
    private boolean dataDelivered;
    private int portHeadersRead;

    /** @param target path and query of the node's port-forward, for a single port */
    PortForward(String authority, String target) {
        this.handshaker = WebSocketClientHandshakerFactory.newHandshaker(
                URI.create("wss://" + authority + target),
                WebSocketVersion.V13,
                PROTOCOL,
                false,
                new DefaultHttpHeaders(),
                MAX_FRAME_BYTES);
    }

    @Override
    public void channelActive(ChannelHandlerContext node) {
        handshaker.handshake(webSocketCodec);
        flush(node, node.newPromise());
        node.read();
        node.executor()
                .schedule(
                        () -> {
                            if (!handshakeComplete) {
                                fail(node, "the node is not responding");
                            }
                        },
                        TIMEOUT_SECONDS,
                        TimeUnit.SECONDS);
    }

    /** Writes the WebSocket's pending outbound data. */
    private void flush(ChannelHandlerContext node, ChannelPromise promise) {
        ByteBuf all = node.alloc().buffer();
        for (ByteBuf next = webSocketCodec.readOutbound(); next != null; next = webSocketCodec.readOutbound()) {
            all.writeBytes(next);
            next.release();
        }
        node.writeAndFlush(all, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext node, Object message) {
        webSocketCodec.writeInbound(message);
        for (Object next = webSocketCodec.readInbound(); next != null; next = webSocketCodec.readInbound()) {
            try {
                if (next instanceof FullHttpResponse response) {
                    onHandshake(node, response);
                } else if (next instanceof WebSocketFrame frame) {
                    onFrame(node, frame);
                } else if (handshakeComplete && next instanceof ByteBuf early) {
                    // These frames arrived together with the handshake's response, before there was a decoder for them.
                    webSocketCodec.writeInbound(early.retain());
                }
            } finally {
                ReferenceCountUtil.release(next);
            }
        }
    }

    private void onHandshake(ChannelHandlerContext node, FullHttpResponse response) {
        if (!response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS)) {
            fail(node, response.content().toString(StandardCharsets.UTF_8).strip());
            return;
        }
        handshaker.finishHandshake(webSocketCodec, response);
        webSocketCodec.runPendingTasks();
        webSocketCodec.pipeline().addLast(new WebSocketFrameAggregator(MAX_FRAME_BYTES));
        handshakeComplete = true;
        node.fireChannelActive();
    }

    private void onFrame(ChannelHandlerContext node, WebSocketFrame frame) {
        switch (frame) {
            case PingWebSocketFrame ping -> {
                webSocketCodec.writeOutbound(
                        new PongWebSocketFrame(ping.content().retain()));
                flush(node, node.newPromise());
            }
            case CloseWebSocketFrame ignored -> node.close();
            case BinaryWebSocketFrame data -> onFrame(node, data.content());
            default -> {
                // the protocol has no other streams
            }
        }
    }

    /** The first message of each stream is the number of the port. */
    private void onFrame(ChannelHandlerContext node, ByteBuf content) {
        byte stream = content.readByte();
        if (portHeadersRead < 2) {
            portHeadersRead++;
        } else if (stream == DATA_CHANNEL) {
            dataDelivered = true;
            node.fireChannelRead(content.readRetainedSlice(content.readableBytes()));
        } else if (stream == ERROR_CHANNEL && content.isReadable()) {
            fail(node, content.toString(StandardCharsets.UTF_8));
        }
    }

    private void fail(ChannelHandlerContext node, String reason) {
        if (!finished) {
            finished = true;
            node.fireExceptionCaught(new IOException(reason));
            node.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext node, Throwable cause) {
        finished = true;
        node.fireExceptionCaught(cause);
    }

    /** Reports an early close, because later handlers have not seen the connection yet and would wait forever. */
    @Override
    public void channelInactive(ChannelHandlerContext node) {
        if (!handshakeComplete) {
            fail(node, "the node has closed the connection");
        }
        node.fireChannelInactive();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext node) {
        boolean enough = dataDelivered;
        dataDelivered = false;
        node.fireChannelReadComplete();
        if (!enough) {
            // the pending read has not been satisfied yet
            node.read();
        }
    }

    @Override
    public void write(ChannelHandlerContext node, Object message, ChannelPromise promise) {
        ByteBuf bytes = (ByteBuf) message;
        if (!bytes.isReadable()) {
            node.write(bytes, promise);
            return;
        }
        webSocketCodec.writeOutbound(new BinaryWebSocketFrame(
                Unpooled.wrappedBuffer(Unpooled.wrappedBuffer(new byte[] {DATA_CHANNEL}), bytes)));
        flush(node, promise);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext node) {
        webSocketCodec.finishAndReleaseAll();
    }
}
