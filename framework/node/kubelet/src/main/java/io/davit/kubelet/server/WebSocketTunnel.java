package io.davit.kubelet.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.MessageToMessageCodec;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.util.List;

/** Tunnels a byte stream through WebSocket messages, regardless of message boundaries. */
final class WebSocketTunnel extends MessageToMessageCodec<WebSocketFrame, ByteBuf> {

    static final String SPDY_SUBPROTOCOL = "SPDY/3.1+portforward.k8s.io";

    @Override
    protected void encode(ChannelHandlerContext context, ByteBuf bytes, List<Object> out) {
        out.add(new BinaryWebSocketFrame(bytes.retain()));
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client has disconnected
    protected void decode(ChannelHandlerContext context, WebSocketFrame frame, List<Object> out) {
        switch (frame) {
            case PingWebSocketFrame ping ->
                context.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
            case CloseWebSocketFrame close ->
                context.writeAndFlush(close.retain()).addListener(ChannelFutureListener.CLOSE);
            case BinaryWebSocketFrame message -> out.add(message.content().retain());
            case ContinuationWebSocketFrame more -> out.add(more.content().retain());
            default -> {
                // ignores other frames, such as text
            }
        }
    }
}
