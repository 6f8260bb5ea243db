package io.davit.operator.runtime.connection;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Sends an HTTP/2 PING on an idle connection and closes it if there is no reply. Otherwise all requests on the
 * connection would hang on a frozen or partitioned server.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9113#name-ping">RFC 9113, PING</a>
 */
final class Heartbeat extends IdleStateHandler {

    /** An HTTP/2 PING frame: an 8-byte payload, type 6, no flags, and stream 0. */
    private static final byte[] PING_FRAME = {0, 0, 8, 6, 0, 0, 0, 0, 0, 'd', 'a', 'v', 'i', 't', 0, 0, 0};

    private Heartbeat(Duration idleTimeout) {
        super(idleTimeout.toMillis(), 0, 0, TimeUnit.MILLISECONDS);
    }

    /** Starts the heartbeat once HTTP/2 has been negotiated. */
    static void startAfterHandshake(SslHandler tls, Duration idleTimeout) {
        var unusedListener = tls.handshakeFuture().addListener((Future<Channel> handshake) -> {
            if (handshake.isSuccess() && ApplicationProtocolNames.HTTP_2.equals(tls.applicationProtocol())) {
                Channel channel = handshake.getNow();
                // Deferred, because Vert.x has yet to replace the pipeline's handlers with its own.
                var unusedTimer = channel.eventLoop()
                        .schedule(
                                () -> install(channel, tls, idleTimeout),
                                idleTimeout.toMillis(),
                                TimeUnit.MILLISECONDS);
            }
        });
    }

    private static void install(Channel channel, SslHandler tls, Duration idleTimeout) {
        ChannelHandlerContext context = channel.pipeline().context(tls);
        if (context != null) {
            channel.pipeline().addAfter(context.name(), "heartbeat", new Heartbeat(idleTimeout));
        }
    }

    @Override
    protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) {
        if (event.isFirst()) {
            var unusedWrite = context.writeAndFlush(Unpooled.wrappedBuffer(PING_FRAME));
        } else {
            var unusedClose = context.close();
        }
    }
}
