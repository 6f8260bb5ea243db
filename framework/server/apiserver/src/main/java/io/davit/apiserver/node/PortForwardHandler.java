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
final class PortForwardHandler extends ChannelDuplexHandler {

    private static final String WEBSOCKET_SUBPROTOCOL = "v4.channel.k8s.io";
    private static final int MAX_FRAME_BYTES = 4 << 20;
    private static final int MAX_ERROR_BODY_BYTES = 64 * 1024;
    private static final int HANDSHAKE_TIMEOUT_SECONDS = 10;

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
    PortForwardHandler(String authority, String target) {
        this.handshaker = WebSocketClientHandshakerFactory.newHandshaker(
                URI.create("wss://" + authority + target),
                WebSocketVersion.V13,
                WEBSOCKET_SUBPROTOCOL,
                false,
                new DefaultHttpHeaders(),
                MAX_FRAME_BYTES);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        handshaker.handshake(webSocketCodec);
        flushOutbound(context, context.newPromise());
        context.read();
        context.executor()
                .schedule(
                        () -> {
                            if (!handshakeComplete) {
                                fail(context, "the node is not responding");
                            }
                        },
                        HANDSHAKE_TIMEOUT_SECONDS,
                        TimeUnit.SECONDS);
    }

    /** Writes the WebSocket's pending outbound data. */
    private void flushOutbound(ChannelHandlerContext context, ChannelPromise promise) {
        ByteBuf all = context.alloc().buffer();
        for (ByteBuf next = webSocketCodec.readOutbound(); next != null; next = webSocketCodec.readOutbound()) {
            all.writeBytes(next);
            next.release();
        }
        context.writeAndFlush(all, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        webSocketCodec.writeInbound(message);
        for (Object next = webSocketCodec.readInbound(); next != null; next = webSocketCodec.readInbound()) {
            try {
                if (next instanceof FullHttpResponse response) {
                    onHandshake(context, response);
                } else if (next instanceof WebSocketFrame frame) {
                    onFrame(context, frame);
                } else if (handshakeComplete && next instanceof ByteBuf early) {
                    // These frames arrived together with the handshake's response, before there was a decoder for them.
                    webSocketCodec.writeInbound(early.retain());
                }
            } finally {
                ReferenceCountUtil.release(next);
            }
        }
    }

    private void onHandshake(ChannelHandlerContext context, FullHttpResponse response) {
        if (!response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS)) {
            fail(context, response.content().toString(StandardCharsets.UTF_8).strip());
            return;
        }
        handshaker.finishHandshake(webSocketCodec, response);
        webSocketCodec.runPendingTasks();
        webSocketCodec.pipeline().addLast(new WebSocketFrameAggregator(MAX_FRAME_BYTES));
        handshakeComplete = true;
        context.fireChannelActive();
    }

    private void onFrame(ChannelHandlerContext context, WebSocketFrame frame) {
        switch (frame) {
            case PingWebSocketFrame ping -> {
                webSocketCodec.writeOutbound(
                        new PongWebSocketFrame(ping.content().retain()));
                flushOutbound(context, context.newPromise());
            }
            case CloseWebSocketFrame ignored -> context.close();
            case BinaryWebSocketFrame data -> onFrame(context, data.content());
            default -> {
                // the protocol has no other streams
            }
        }
    }

    /** The first message of each stream is the number of the port. */
    private void onFrame(ChannelHandlerContext context, ByteBuf content) {
        byte stream = content.readByte();
        if (portHeadersRead < 2) {
            portHeadersRead++;
        } else if (stream == DATA_CHANNEL) {
            dataDelivered = true;
            context.fireChannelRead(content.readRetainedSlice(content.readableBytes()));
        } else if (stream == ERROR_CHANNEL && content.isReadable()) {
            fail(context, content.toString(StandardCharsets.UTF_8));
        }
    }

    private void fail(ChannelHandlerContext context, String reason) {
        if (!finished) {
            finished = true;
            context.fireExceptionCaught(new IOException(reason));
            context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        finished = true;
        context.fireExceptionCaught(cause);
    }

    /** Reports an early close, because later handlers have not seen the connection yet and would wait forever. */
    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (!handshakeComplete) {
            fail(context, "the node has closed the connection");
        }
        context.fireChannelInactive();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        boolean delivered = dataDelivered;
        dataDelivered = false;
        context.fireChannelReadComplete();
        if (!delivered) {
            // the pending read has not been satisfied yet
            context.read();
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        ByteBuf bytes = (ByteBuf) message;
        if (!bytes.isReadable()) {
            context.write(bytes, promise);
            return;
        }
        webSocketCodec.writeOutbound(new BinaryWebSocketFrame(
                Unpooled.wrappedBuffer(Unpooled.wrappedBuffer(new byte[] {DATA_CHANNEL}), bytes)));
        flushOutbound(context, promise);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        webSocketCodec.finishAndReleaseAll();
    }
}
