package io.davit.apiserver.webhook;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.netty.NettyPipeline;

/**
 * Relays an upgraded connection between a client and a node or extension API server. The bytes are not interpreted, so
 * both WebSocket and SPDY work.
 *
 * <p>Both connections share an event loop, and each is read only as fast as the other can be written. Closing one
 * closes the other.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed operation closes a connection, which is reported
public final class Tunnel extends ChannelInboundHandlerAdapter {

    private static final int MAX_ERROR_BODY_BYTES = 64 * 1024;
    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;

    private final HttpRequest request;
    private final Channel clientChannel;
    private final MonoSink<Rejection> rejectionSink;

    private Tunnel(HttpRequest request, Channel clientChannel, MonoSink<Rejection> rejectionSink) {
        this.request = request;
        this.clientChannel = clientChannel;
        this.rejectionSink = rejectionSink;
    }

    /** The backend's response if it does not switch protocols. */
    public record Rejection(int code, String body) {}

    /**
     * @param tls creates the client-side TLS handler
     */
    public static Mono<Rejection> open(
            InetSocketAddress backend,
            Function<ByteBufAllocator, SslHandler> tls,
            HttpRequest request,
            Channel client) {
        return Mono.create(rejected -> {
            Tunnel tunnel = new Tunnel(request, client, rejected);
            new Bootstrap()
                    .group(client.eventLoop())
                    .channel(client.getClass().asSubclass(Channel.class))
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                    .handler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            channel.pipeline()
                                    .addLast(
                                            tls.apply(channel.alloc()),
                                            new HttpClientCodec(),
                                            new HttpObjectAggregator(MAX_ERROR_BODY_BYTES),
                                            tunnel);
                        }
                    })
                    .connect(backend)
                    .addListener((ChannelFutureListener) connected -> {
                        if (connected.isSuccess()) {
                            rejected.onDispose(connected.channel()::close);
                        } else {
                            rejected.error(causeOrChannelClosed(connected.cause()));
                        }
                    });
        });
    }

    private static Throwable causeOrChannelClosed(@Nullable Throwable cause) {
        return cause == null ? new ClosedChannelException() : cause;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext backend, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                backend.writeAndFlush(request);
            } else {
                rejectionSink.error(causeOrChannelClosed(handshake.cause()));
            }
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext backend, Object message) {
        FullHttpResponse response = (FullHttpResponse) message;
        try {
            if (response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS)) {
                startRelay(backend, response);
            } else {
                rejectionSink.success(new Rejection(
                        response.status().code(), response.content().toString(StandardCharsets.UTF_8)));
            }
        } finally {
            response.release();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext backend) {
        rejectionSink.error(new ClosedChannelException());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext backend, Throwable cause) {
        rejectionSink.error(cause);
    }

    private void startRelay(ChannelHandlerContext backend, FullHttpResponse response) {
        Relay toClient = new Relay();
        Relay toBackend = new Relay();
        toClient.peer = toBackend;
        toBackend.peer = toClient;
        // ahead of the HTTP handlers, which receive no more data
        clientChannel.pipeline().addAfter(NettyPipeline.SslHandler, "davit.tunnel", toBackend);
        toBackend.write(encodeHead(response));
        toBackend.flush();
        backend.pipeline().replace(this, "davit.tunnel", toClient);
        backend.pipeline().remove(HttpObjectAggregator.class);
        backend.pipeline().remove(HttpClientCodec.class);
        clientChannel.config().setAutoRead(true);
    }

    private static ByteBuf encodeHead(FullHttpResponse response) {
        StringBuilder head = new StringBuilder("HTTP/1.1 101 Switching Protocols\r\n");
        response.headers().remove(HttpHeaderNames.CONTENT_LENGTH);
        response.headers()
                .forEach(header -> head.append(header.getKey())
                        .append(": ")
                        .append(header.getValue())
                        .append("\r\n"));
        return Unpooled.copiedBuffer(head.append("\r\n"), StandardCharsets.ISO_8859_1);
    }

    /** Writes everything that one connection reads to the other. */
    private static final class Relay extends ChannelInboundHandlerAdapter {

        private @Nullable ChannelHandlerContext context;
        private @Nullable Relay peer;

        @Override
        public void handlerAdded(ChannelHandlerContext added) {
            context = added;
        }

        void write(Object message) {
            if (context != null) {
                context.write(message);
            }
        }

        void flush() {
            if (context != null) {
                context.flush();
            }
        }

        private void close() {
            if (context != null) {
                context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
            }
        }

        private void setAutoRead(boolean enabled) {
            if (context != null) {
                context.channel().config().setAutoRead(enabled);
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext from, Object message) {
            if (peer != null) {
                peer.write(message);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext from) {
            if (peer != null) {
                peer.flush();
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext to) {
            if (peer != null) {
                peer.setAutoRead(to.channel().isWritable());
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext from) {
            if (peer != null) {
                peer.close();
            }
            from.fireChannelInactive();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext from, Throwable cause) {
            from.close();
        }
    }
}
