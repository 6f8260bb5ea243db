package io.davit.kubelet.server;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each request of a connection on its own thread, which may block and is interrupted when the client disconnects.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing waits for a connection to close
final class RequestDispatcher extends SimpleChannelInboundHandler<FullHttpRequest> {

    private static final Logger LOG = LoggerFactory.getLogger(RequestDispatcher.class);

    private final KubeletApi kubeletApi;
    private @Nullable Thread handlerThread;

    RequestDispatcher(KubeletApi kubeletApi) {
        this.kubeletApi = kubeletApi;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        // requests have no body, and the received buffer is returned to its pool
        FullHttpRequest retained = new DefaultFullHttpRequest(
                request.protocolVersion(),
                request.method(),
                request.uri(),
                Unpooled.EMPTY_BUFFER,
                request.headers(),
                request.trailingHeaders());
        KubeletExchange exchange = new KubeletExchange(retained, context.channel());
        handlerThread = Thread.ofVirtual().name("node-request").start(() -> handle(exchange));
    }

    private void handle(KubeletExchange exchange) {
        try {
            try {
                kubeletApi.handle(exchange);
            } catch (HttpStatusException exception) {
                exchange.respondText(exception.code(), String.valueOf(exception.getMessage()));
            }
        } catch (IOException | InterruptedException e) {
            exchange.writer().channel().close();
        } catch (RuntimeException e) {
            LOG.error("kubelet request failed path={}", exchange.path(), e);
            exchange.writer().channel().close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (handlerThread != null) {
            handlerThread.interrupt();
        }
        context.fireChannelInactive();
    }

    /** Handles connection errors, such as a failed TLS handshake or a disconnect in mid-message. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("kubelet connection failed: {}", cause.toString());
        context.close();
    }
}
