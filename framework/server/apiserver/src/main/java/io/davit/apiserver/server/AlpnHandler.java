package io.davit.apiserver.server;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.netty.NettyPipeline;

/**
 * Completes a connection's pipeline once the TLS handshake has negotiated HTTP/1.1 or HTTP/2. Data received before then
 * is buffered.
 */
public final class AlpnHandler extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(AlpnHandler.class);

    private final List<Object> bufferedMessages = new ArrayList<>(1);

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        bufferedMessages.add(message);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        context.fireUserEventTriggered(event);
        if (event instanceof SslHandshakeCompletionEvent done && done.isSuccess()) {
            configurePipeline(context);
        }
    }

    /** Does not log clients that abort the handshake or do not use TLS. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the close future is not needed
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("a TLS handshake failed client={}", context.channel().remoteAddress(), cause);
        context.close();
    }

    private void configurePipeline(ChannelHandlerContext context) {
        ChannelHandlerContext http2 = context.pipeline().context(NettyPipeline.H2MultiplexHandler);
        ChannelHandlerContext reader =
                http2 == null ? context.pipeline().context(NettyPipeline.HttpTrafficHandler) : http2;
        if (reader != null) {
            RequestTargetHandler.addBefore(reader);
        }
        if (http2 != null) {
            context.pipeline().addLast(new ConnectionResetHandler());
        }
        bufferedMessages.forEach(context::fireChannelRead);
        bufferedMessages.clear();
        context.pipeline().remove(this);
    }

    /**
     * Handles connection resets, with which clients such as curl disconnect. No other HTTP/2 handler does, so Netty
     * would log a warning.
     */
    private static final class ConnectionResetHandler extends ChannelInboundHandlerAdapter {

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // the close future is not needed
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (cause instanceof IOException) {
                LOG.debug("a connection was lost client={}", context.channel().remoteAddress(), cause);
                context.close();
            } else {
                context.fireExceptionCaught(cause);
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        bufferedMessages.forEach(ReferenceCountUtil::release);
        bufferedMessages.clear();
        context.fireChannelInactive();
    }
}
