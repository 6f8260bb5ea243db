package io.davit.apiserver.server;

import io.davit.apiserver.endpoint.ApiRequest;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;

/**
 * Sets the request target aside before anything reads it: {@code java.net.URI} refuses targets that Kubernetes answers, such as a query
 * with a broken escape. It travels in a header that a client's own can never reach.
 */
@ChannelHandler.Sharable
final class RequestTarget extends ChannelInboundHandlerAdapter {

    static final RequestTarget HANDLER = new RequestTarget();

    private static final String NAME = "davit.requestTarget";

    private RequestTarget() {}

    /** Puts it in front of whatever reads requests: the name of that handler differs between HTTP/1.1 and HTTP/2. */
    static void addBefore(ChannelHandlerContext reader) {
        reader.pipeline().addBefore(reader.name(), NAME, HANDLER);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpRequest request) {
            request.headers().set(ApiRequest.TARGET, request.uri());
            request.setUri("/");
        } else if (message instanceof Http2HeadersFrame frame) {
            setAside(frame.headers());
        }
        context.fireChannelRead(message);
    }

    private static void setAside(Http2Headers headers) {
        CharSequence target = headers.path();
        headers.remove(ApiRequest.TARGET);
        if (target != null) {
            headers.set(ApiRequest.TARGET, target);
            headers.path("/");
        }
    }
}
