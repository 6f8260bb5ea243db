package io.davit.apiserver.server;

import io.davit.apiserver.endpoint.RequestBodies;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import reactor.netty.channel.ChannelOperations;

/**
 * Closes idle connections that have no response in progress. A quiet watch keeps its connection open; a stalled request
 * body does not.
 */
public final class IdleConnectionHandler extends IdleStateHandler {

    /**
     * Longer than the keep-alive timeout of common clients, so that the client closes first and never writes to a
     * closing connection.
     */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

    public IdleConnectionHandler(Duration timeout) {
        super(0, 0, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the close future is not needed
    protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) {
        if (!isResponding(context)) {
            context.channel().close();
        }
    }

    private static boolean isResponding(ChannelHandlerContext context) {
        Http2FrameCodec http2 = context.pipeline().get(Http2FrameCodec.class);
        return http2 == null
                ? ChannelOperations.get(context.channel()) != null
                        && !Boolean.TRUE.equals(context.channel()
                                .attr(RequestBodies.BODY_PENDING_ATTRIBUTE)
                                .get())
                : http2.connection().numActiveStreams() > 0;
    }
}
