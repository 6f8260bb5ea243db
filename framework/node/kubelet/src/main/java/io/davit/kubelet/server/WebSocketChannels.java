package io.davit.kubelet.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Multiplexes streams over a WebSocket: the first byte of each message is its channel. Since v5, channel 255 closes the
 * channel given in the next byte.
 */
final class WebSocketChannels implements ExecChannels {

    static final List<String> PROTOCOLS = List.of("v5.channel.k8s.io", "v4.channel.k8s.io");

    private static final List<String> CHANNEL_NAMES = List.of("stdin", "stdout", "stderr", "error", "resize");
    private static final int CLOSE_SIGNAL_CHANNEL = 255;
    private static final int MAX_MESSAGE_BYTES = 4 << 20;

    private final BlockingChannelWriter writer;
    private final Backpressure backpressure;
    private final Map<Integer, InboundStream> inboundStreams = new ConcurrentHashMap<>();
    private volatile boolean disconnected;

    private WebSocketChannels(BlockingChannelWriter writer) {
        this.writer = writer;
        this.backpressure = new Backpressure(writer.channel());
    }

    static WebSocketChannels open(KubeletExchange request, ProtocolUpgrade upgrade) throws InterruptedException {
        WebSocketChannels channels = new WebSocketChannels(request.writer());
        upgrade.upgradeToWebSocket(
                PROTOCOLS, new WebSocketFrameAggregator(MAX_MESSAGE_BYTES), channels.new FrameHandler());
        return channels;
    }

    @Override
    public InputStream inputStream(String name) {
        return channelInputStream(CHANNEL_NAMES.indexOf(name));
    }

    InputStream channelInputStream(int channelId) {
        return inboundStream(channelId);
    }

    private InboundStream inboundStream(int channelId) {
        InboundStream inboundStream = inboundStreams.computeIfAbsent(channelId, any -> new InboundStream(backpressure));
        if (disconnected) {
            inboundStream.finish();
        }
        return inboundStream;
    }

    @Override
    public OutputStream outputStream(String name) {
        return channelOutputStream(CHANNEL_NAMES.indexOf(name));
    }

    OutputStream channelOutputStream(int channelId) {
        byte[] prefix = {(byte) channelId};
        return new ChunkedOutputStream(
                chunk -> writer.send(new BinaryWebSocketFrame(Unpooled.wrappedBuffer(prefix, chunk))));
    }

    @Override
    public void close() throws IOException {
        writer.send(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE));
        inboundStreams.values().forEach(InboundStream::close);
        ProtocolUpgrade.awaitClose(writer.channel());
    }

    /** Handles incoming frames on the event loop. */
    private final class FrameHandler extends SimpleChannelInboundHandler<WebSocketFrame> {

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client has disconnected
        protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
            switch (frame) {
                case PingWebSocketFrame ping ->
                    context.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
                case CloseWebSocketFrame close ->
                    context.writeAndFlush(close.retain()).addListener(ChannelFutureListener.CLOSE);
                // some clients send input as text frames
                case BinaryWebSocketFrame ignored -> onMessage(frame.content());
                case TextWebSocketFrame ignored -> onMessage(frame.content());
                default -> {
                    // ignores unsolicited pongs
                }
            }
        }

        private void onMessage(ByteBuf content) {
            if (!content.isReadable()) {
                return;
            }
            int channelId = content.readUnsignedByte();
            if (channelId != CLOSE_SIGNAL_CHANNEL) {
                inboundStream(channelId).append(ByteBufUtil.getBytes(content));
            } else if (content.isReadable()) {
                inboundStream(content.readUnsignedByte()).finish();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            disconnected = true;
            inboundStreams.values().forEach(InboundStream::finish);
            context.fireChannelInactive();
        }
    }
}
