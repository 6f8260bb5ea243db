package io.davit.apiserver.server;

import io.davit.apiserver.endpoint.ApiRequest;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;

/**
 * Moves the raw request target to an internal header that clients cannot set. This is needed because {@code
 * java.net.URI} rejects targets that Kubernetes serves, such as a query with an invalid escape.
 */
@ChannelHandler.Sharable
final class RequestTargetHandler extends ChannelInboundHandlerAdapter {

    static final RequestTargetHandler INSTANCE = new RequestTargetHandler();

    private static final String HANDLER_NAME = "davit.requestTarget";

    private RequestTargetHandler() {}

    /** Inserts this handler before the one that reads requests, whose name differs between HTTP/1.1 and HTTP/2. */
    static void addBefore(ChannelHandlerContext reader) {
        reader.pipeline().addBefore(reader.name(), HANDLER_NAME, INSTANCE);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpRequest request) {
            request.headers().set(ApiRequest.RAW_REQUEST_URI_HEADER, request.uri());
            request.setUri("/");
        } else if (message instanceof Http2HeadersFrame frame) {
            moveTargetToHeader(frame.headers());
        }
        context.fireChannelRead(message);
    }

    private static void moveTargetToHeader(Http2Headers headers) {
        CharSequence target = headers.path();
        headers.remove(ApiRequest.RAW_REQUEST_URI_HEADER);
        if (target != null) {
            headers.set(ApiRequest.RAW_REQUEST_URI_HEADER, target);
            headers.path("/");
        }
    }
}
