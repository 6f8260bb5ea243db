package io.davit.kubelet.server;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/** An HTTP request and the means to respond to it. */
final class KubeletExchange {

    private final FullHttpRequest request;
    private final QueryStringDecoder query;
    private final BlockingChannelWriter writer;

    KubeletExchange(FullHttpRequest request, Channel channel) {
        this.request = request;
        this.query = new QueryStringDecoder(request.uri());
        this.writer = new BlockingChannelWriter(channel);
    }

    FullHttpRequest request() {
        return request;
    }

    BlockingChannelWriter writer() {
        return writer;
    }

    boolean isGet() {
        return request.method().equals(HttpMethod.GET);
    }

    HttpHeaders headers() {
        return request.headers();
    }

    String header(CharSequence name) {
        return request.headers().get(name, "");
    }

    String path() {
        return query.path();
    }

    /** Returns the path segments. */
    List<String> pathSegments() {
        return Arrays.stream(path().split("/")).filter(each -> !each.isEmpty()).toList();
    }

    List<String> parameters(String name) {
        return query.parameters().getOrDefault(name, List.of());
    }

    /** Returns a query parameter, or an empty string if it is absent. */
    String parameter(String name) {
        return parameters(name).stream().findFirst().orElse("");
    }

    boolean booleanParameter(String name) {
        return List.of("1", "true").contains(parameter(name));
    }

    OptionalLong longParameter(String name) {
        String text = parameter(name);
        try {
            return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
        } catch (NumberFormatException e) {
            throw HttpStatusException.badRequest(name + " must be a number, not " + text);
        }
    }

    void respondText(int code, String text) throws IOException {
        respond(code, "text/plain; charset=utf-8", text);
    }

    void respond(int code, String type, String text) throws IOException {
        DefaultFullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(code),
                Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, type)
                .set(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes());
        writer.send(response);
    }

    /** Starts a chunked response. Closing the stream completes it. */
    OutputStream startChunkedResponse() throws IOException {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        head.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "text/plain")
                .set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        writer.send(head);
        return new ChunkedResponseBody(writer);
    }

    private static final class ChunkedResponseBody extends OutputStream {

        private final BlockingChannelWriter writer;
        private final ChunkedOutputStream delegate;

        ChunkedResponseBody(BlockingChannelWriter writer) {
            this.writer = writer;
            this.delegate = new ChunkedOutputStream(
                    chunk -> writer.send(new DefaultHttpContent(Unpooled.wrappedBuffer(chunk))));
        }

        @Override
        public void write(int single) throws IOException {
            delegate.write(single);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            delegate.write(bytes, offset, length);
        }

        @Override
        public void close() throws IOException {
            writer.send(LastHttpContent.EMPTY_LAST_CONTENT);
        }
    }
}
