package io.davit.kubelet.simulation.http;

import io.davit.kubelet.simulation.shell.ShellEnvironment.HttpResult;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Serves one connection to a simulated server. Only HTTP/1.1 is supported. */
public final class HttpConnectionHandler {

    private static final int MAX_BODY_BYTES = 1 << 20;

    /** Responds to a request for a path. */
    public interface GetHandler {
        HttpResult get(String path) throws IOException;
    }

    private HttpConnectionHandler() {}

    /** Serves requests until the client disconnects or asks to close the connection. */
    public static void serve(InputStream in, OutputStream out, GetHandler getHandler) throws IOException {
        EmbeddedChannel connection = new EmbeddedChannel(
                new HttpServerCodec(),
                new HttpServerKeepAliveHandler(),
                new HttpObjectAggregator(MAX_BODY_BYTES),
                new Responder(getHandler));
        try {
            byte[] bytes = new byte[8 * 1024];
            for (int read = in.read(bytes); read >= 0 && connection.isOpen(); read = in.read(bytes)) {
                connection.writeInbound(Unpooled.copiedBuffer(bytes, 0, read));
                for (ByteBuf next = connection.readOutbound(); next != null; next = connection.readOutbound()) {
                    out.write(ByteBufUtil.getBytes(next));
                    next.release();
                }
                if (!connection.isOpen()) {
                    return;
                }
            }
        } finally {
            connection.finishAndReleaseAll();
        }
    }

    private static final class Responder extends SimpleChannelInboundHandler<FullHttpRequest> {

        private final GetHandler handler;

        Responder(GetHandler handler) {
            this.handler = handler;
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // The response is read back immediately.
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) throws IOException {
            HttpResult page = handler.get(request.uri());
            DefaultFullHttpResponse response = new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1,
                    HttpResponseStatus.valueOf(page.code()),
                    Unpooled.copiedBuffer(page.body(), StandardCharsets.UTF_8));
            response.headers()
                    .set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8")
                    .set(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes());
            context.writeAndFlush(response);
        }
    }
}
