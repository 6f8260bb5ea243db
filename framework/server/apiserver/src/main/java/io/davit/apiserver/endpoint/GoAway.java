package io.davit.apiserver.endpoint;

import io.davit.apiserver.local.LocalResponse;
import io.netty.handler.codec.http2.DefaultHttp2GoAwayFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2StreamChannel;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import reactor.netty.Connection;
import reactor.netty.http.server.HttpServerResponse;

/**
 * Makes a client open a new connection for its next request, which a load balancer can send to another server.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9113#section-6.8">RFC 9113, GOAWAY</a>
 */
public final class GoAway {

    private GoAway() {}

    /** The requests that the client has already sent on the connection are still served. */
    public static void send(ServerHttpResponse response) {
        if (response instanceof LocalResponse) {
            return;
        }
        HttpServerResponse netty = ServerHttpResponseDecorator.getNativeResponse(response);
        if (((Connection) netty).channel() instanceof Http2StreamChannel stream) {
            var unused = stream.parent()
                    .writeAndFlush(
                            new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR).setExtraStreamIds(Integer.MAX_VALUE));
        } else {
            netty.keepAlive(false);
        }
    }
}
