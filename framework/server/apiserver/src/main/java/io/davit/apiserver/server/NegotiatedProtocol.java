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
 * Completes the handlers of a connection when it is known whether it speaks HTTP/1.1 or HTTP/2, which the TLS handshake decides. What the
 * client has sent by then waits.
 */
public final class NegotiatedProtocol extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(NegotiatedProtocol.class);

    private final List<Object> early = new ArrayList<>(1);

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        early.add(message);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        context.fireUserEventTriggered(event);
        if (event instanceof SslHandshakeCompletionEvent done && done.isSuccess()) {
            complete(context);
        }
    }

    /** A client that leaves in the middle of the handshake, or does not speak TLS, is no news. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("a TLS handshake failed client={}", context.channel().remoteAddress(), cause);
        context.close();
    }

    private void complete(ChannelHandlerContext context) {
        ChannelHandlerContext http2 = context.pipeline().context(NettyPipeline.H2MultiplexHandler);
        ChannelHandlerContext reader =
                http2 == null ? context.pipeline().context(NettyPipeline.HttpTrafficHandler) : http2;
        if (reader != null) {
            RequestTarget.addBefore(reader);
        }
        if (http2 != null) {
            context.pipeline().addLast(new LostConnection());
        }
        early.forEach(context::fireChannelRead);
        early.clear();
        context.pipeline().remove(this);
    }

    /** Clients may leave with a reset, as curl does. For HTTP/2 no other handler takes that, and Netty would log a warning. */
    private static final class LostConnection extends ChannelInboundHandlerAdapter {

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end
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
        early.forEach(ReferenceCountUtil::release);
        early.clear();
        context.fireChannelInactive();
    }
}
