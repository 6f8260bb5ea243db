package io.davit.kubelet.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyVersion;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Upgrades an HTTP connection to WebSocket or, for older clients, to SPDY.
 *
 * <p>The upgrade runs as one task on the event loop, so no later data is decoded as HTTP.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed connection is closed, which all its users notice
final class ProtocolUpgrade {

    private static final String PROTOCOL_VERSION_HEADER = "X-Stream-Protocol-Version";
    private static final String SPDY_PROTOCOL = "SPDY/3.1";
    private static final int MAX_FRAME_BYTES = 1 << 20;
    private static final long CLOSE_TIMEOUT_SECONDS = 5;

    private final KubeletExchange exchange;
    private final Channel channel;

    ProtocolUpgrade(KubeletExchange exchange) {
        this.exchange = exchange;
        this.channel = exchange.writer().channel();
    }

    boolean isWebSocket() {
        return exchange.header(HttpHeaderNames.UPGRADE).equalsIgnoreCase("websocket");
    }

    /** Returns whether the client offers this WebSocket subprotocol. */
    boolean isProtocolOffered(String protocol) {
        return offeredProtocols(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL).contains(protocol);
    }

    private List<String> offeredProtocols(CharSequence header) {
        return exchange.headers().getAll(header).stream()
                .flatMap(value -> Arrays.stream(value.split(",")))
                .map(String::strip)
                .toList();
    }

    /**
     * Upgrades to WebSocket.
     *
     * @param protocols the supported subprotocols, in order of preference
     * @param handlers the frame handlers
     */
    void upgradeToWebSocket(List<String> protocols, ChannelHandler... handlers) throws InterruptedException {
        WebSocketServerHandshaker handshaker = new WebSocketServerHandshakerFactory(
                        exchange.path(), selectProtocol(protocols), false, MAX_FRAME_BYTES)
                .newHandshaker(exchange.request());
        if (handshaker == null) {
            throw HttpStatusException.badRequest("unsupported WebSocket version");
        }
        runOnEventLoop(() -> {
            handshaker.handshake(channel, exchange.request());
            channel.pipeline().addLast(handlers);
        });
    }

    /** Selects the subprotocol by the server's preference; Netty would use the client's. */
    private String selectProtocol(List<String> protocols) {
        return protocols.stream().filter(this::isProtocolOffered).findFirst().orElse("");
    }

    /** Upgrades to SPDY/3.1, with a stream protocol that the client offers. */
    void upgradeToSpdy(List<String> protocols, SpdyStreams streams) throws InterruptedException {
        if (!exchange.header(HttpHeaderNames.UPGRADE).equalsIgnoreCase(SPDY_PROTOCOL)) {
            throw HttpStatusException.badRequest("unable to upgrade: missing upgrade headers in request");
        }
        String selected = protocols.stream()
                .filter(offeredProtocols(PROTOCOL_VERSION_HEADER)::contains)
                .findFirst()
                .orElseThrow(() -> HttpStatusException.forbidden(
                        "unable to upgrade: unable to negotiate protocol: client supports "
                                + offeredProtocols(PROTOCOL_VERSION_HEADER) + ", server accepts " + protocols));
        DefaultFullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.SWITCHING_PROTOCOLS);
        response.headers()
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE)
                .set(HttpHeaderNames.UPGRADE, SPDY_PROTOCOL)
                .set(PROTOCOL_VERSION_HEADER, selected);
        runOnEventLoop(() -> {
            channel.writeAndFlush(response);
            channel.pipeline().remove(HttpObjectAggregator.class);
            channel.pipeline().addLast(newSpdyCodec(), streams);
            channel.pipeline().remove(HttpServerCodec.class);
        });
    }

    static SpdyFrameCodec newSpdyCodec() {
        return new SpdyFrameCodec(SpdyVersion.SPDY_3_1);
    }

    private void runOnEventLoop(Runnable change) throws InterruptedException {
        channel.eventLoop().submit(change).sync();
    }

    /** Closes a connection once the client has, or after a short timeout. Closing earlier could lose data in flight. */
    static void awaitClose(Channel channel) {
        try {
            channel.closeFuture().await(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        channel.close();
    }
}
