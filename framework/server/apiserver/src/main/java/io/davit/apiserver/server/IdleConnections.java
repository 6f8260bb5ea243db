package io.davit.apiserver.server;

import io.davit.apiserver.endpoint.Bodies;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import reactor.netty.channel.ChannelOperations;

/**
 * Closes a connection on which nothing was sent or received for a while, unless a request is being answered. A watch is being answered, however
 * quiet it is; a request whose body stopped in the middle is not.
 */
public final class IdleConnections extends IdleStateHandler {

    /** Longer than usual clients keep a connection for its next request, so that they close it, and never send into one that closes. */
    public static final Duration USUAL = Duration.ofMinutes(10);

    public IdleConnections(Duration longest) {
        super(0, 0, longest.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end
    protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) {
        if (!isAnswering(context)) {
            context.channel().close();
        }
    }

    private static boolean isAnswering(ChannelHandlerContext context) {
        Http2FrameCodec http2 = context.pipeline().get(Http2FrameCodec.class);
        return http2 == null
                ? ChannelOperations.get(context.channel()) != null
                        && !Boolean.TRUE.equals(
                                context.channel().attr(Bodies.AWAITED).get())
                : http2.connection().numActiveStreams() > 0;
    }
}
