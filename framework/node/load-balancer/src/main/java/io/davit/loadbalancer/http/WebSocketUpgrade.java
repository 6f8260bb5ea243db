package io.davit.loadbalancer.http;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundInvoker;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.netty.NettyPipeline;
import reactor.netty.http.server.HttpServerRequest;

/**
 * Forwards a WebSocket handshake, and then relays bytes. It does not decode frames, so subprotocols, compression and
 * message sizes are up to the two ends. Both connections use the same event loop.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc6455#section-4">RFC 6455, Opening Handshake</a>
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes its channel.
final class WebSocketUpgrade extends SimpleChannelInboundHandler<FullHttpResponse> {

    private static final int HANDSHAKE_TIMEOUT_SECONDS = 60;
    private static final int MAX_REJECTION_BYTES = 1 << 20;

    /** A backend's response that declines the upgrade. */
    record DeclinedResponse(HttpResponseStatus status, HttpHeaders headers, byte[] body) {}

    private final Channel clientChannel;
    private final FullHttpRequest handshake;
    private final MonoSink<DeclinedResponse> resultSink;

    private WebSocketUpgrade(Channel clientChannel, FullHttpRequest handshake, MonoSink<DeclinedResponse> resultSink) {
        this.clientChannel = clientChannel;
        this.handshake = handshake;
        this.resultSink = resultSink;
    }

    static boolean isRequested(HttpServerRequest request) {
        return request.method().equals(HttpMethod.GET) && hasUpgradeHeader(request.requestHeaders());
    }

    /** Emits the response if the backend declines. Otherwise it is canceled when the client's connection closes. */
    static Mono<DeclinedResponse> open(
            HttpServerRequest request, InetSocketAddress backend, FullHttpRequest handshake) {
        handshake
                .headers()
                .set(HttpHeaderNames.CONNECTION, "Upgrade")
                .set(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET)
                .remove(HttpHeaderNames.CONTENT_LENGTH);
        return Mono.create(result -> request.withConnection(
                client -> new WebSocketUpgrade(client.channel(), handshake, result).connect(backend)));
    }

    private static boolean hasUpgradeHeader(HttpHeaders headers) {
        return headers.containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
    }

    private void connect(InetSocketAddress address) {
        ChannelFuture connecting = new Bootstrap()
                .group(clientChannel.eventLoop())
                .channel(clientChannel.getClass())
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel backend) {
                        backend.pipeline()
                                .addLast(
                                        new ReadTimeoutHandler(HANDSHAKE_TIMEOUT_SECONDS),
                                        new HttpRequestEncoder(),
                                        new HttpResponseDecoder(new HttpDecoderConfig()
                                                .setMaxHeaderSize(ReverseProxy.MAX_HEADER_BYTES)),
                                        new HttpObjectAggregator(MAX_REJECTION_BYTES),
                                        WebSocketUpgrade.this);
                    }
                })
                .connect(address);
        connecting.addListener(attempt -> {
            if (!attempt.isSuccess()) {
                resultSink.error(attempt.cause());
            }
        });
        resultSink.onCancel(() -> closeAfterWrites(connecting.channel()));
    }

    private static void closeAfterWrites(ChannelOutboundInvoker channel) {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void channelActive(ChannelHandlerContext backend) {
        backend.writeAndFlush(handshake).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        backend.pipeline().remove(HttpRequestEncoder.class);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext backend, FullHttpResponse response) throws IOException {
        if (response.decoderResult().isFailure()) {
            throw new IOException("malformed response", response.decoderResult().cause());
        }
        if (response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS) && hasUpgradeHeader(response.headers())) {
            startRelay(backend, response.headers());
        } else if (response.status().code() >= 200) {
            resultSink.success(new DeclinedResponse(
                    response.status(), response.headers(), ByteBufUtil.getBytes(response.content())));
            closeBackend(backend);
        }
    }

    /** The client's relay goes between TLS and HTTP. The backend's decoder passes bytes through after an upgrade. */
    private void startRelay(ChannelHandlerContext backend, HttpHeaders headers) {
        Relay fromClient = new Relay(backend.channel(), backend.channel());
        clientChannel.pipeline().addBefore(NettyPipeline.HttpCodec, null, fromClient);
        ChannelHandlerContext toClient = clientChannel.pipeline().context(fromClient);
        backend.pipeline().remove(ReadTimeoutHandler.class);
        backend.pipeline().replace(this, null, new Relay(clientChannel, toClient));
        StringBuilder head = new StringBuilder("HTTP/1.1 101 Switching Protocols\r\n");
        headers.remove(HttpHeaderNames.CONTENT_LENGTH)
                .forEach(header -> head.append(header.getKey())
                        .append(": ")
                        .append(header.getValue())
                        .append("\r\n"));
        toClient.writeAndFlush(Unpooled.copiedBuffer(head.append("\r\n"), StandardCharsets.ISO_8859_1));
    }

    @Override
    public void channelInactive(ChannelHandlerContext backend) {
        exceptionCaught(backend, new IOException("the backend closed the connection"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext backend, Throwable failure) {
        closeBackend(backend);
        if (clientChannel.isActive()) {
            resultSink.error(failure);
        }
    }

    private void closeBackend(ChannelHandlerContext backend) {
        backend.pipeline().remove(this).close();
    }

    /** Copies a channel's bytes to its peer. Neither is read while the other cannot be written. */
    private static final class Relay extends ChannelInboundHandlerAdapter {

        private final Channel peer;
        private final ChannelOutboundInvoker toPeer;

        Relay(Channel peer, ChannelOutboundInvoker toPeer) {
            this.peer = peer;
            this.toPeer = toPeer;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            context.channel().config().setAutoRead(true).setOption(ChannelOption.SO_KEEPALIVE, true);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            toPeer.writeAndFlush(bytes);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            // Not passed on: the idle HTTP decoder would request more bytes, regardless of backpressure.
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            peer.config().setAutoRead(context.channel().isWritable());
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            closeAfterWrites(toPeer);
            context.fireChannelInactive();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            context.close();
        }
    }
}
