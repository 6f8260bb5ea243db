package io.davit.apiserver.endpoint;

import io.davit.apiserver.audit.AuditBody;
import io.davit.apiserver.local.LocalResponse;
import io.davit.apiserver.negotiation.ContentNegotiator;
import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.ResponseSerializer;
import io.davit.apiserver.request.Query;
import io.davit.apiserver.status.Statuses;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.http.server.HttpServerResponse;
import tools.jackson.databind.JsonNode;

/** Writes responses. */
public final class Responses {

    /** Bodies up to this size are sent in a single write. */
    private static final int MAX_SINGLE_WRITE_BYTES = 128 * 1024;

    private Responses() {}

    /** Writes a JSON tree in the negotiated format. */
    static Mono<Void> writeNegotiated(ApiRequest request, int code, JsonNode tree, NegotiatedFormat format) {
        byte[] body = ResponseSerializer.serialize(tree, format);
        request.auditContext().recordResponse(tree, body.length);
        return writeBytes(request, code, format.contentType(), body);
    }

    /** Writes compact JSON unchanged, followed by a newline. */
    static Mono<Void> writeJson(ApiRequest request, int code, byte[] json) {
        if (request.auditContext().needsResponseBody()) {
            request.auditContext().recordResponse(new AuditBody(json.length, () -> Json.parse(json)));
        }
        return writeBytes(request, code, "application/json", ResponseSerializer.appendNewline(json));
    }

    static Mono<Void> writeBytes(ApiRequest request, int code, String contentType, byte[] body) {
        ServerHttpResponse response = prepareResponse(request, code, contentType);
        response.getHeaders().setContentLength(body.length);
        request.observation().recordResponseSize(body.length);
        if (request.method().equals("HEAD")) {
            return response.setComplete();
        }
        return body.length > MAX_SINGLE_WRITE_BYTES || response instanceof LocalResponse
                ? writeWithBackpressure(request, response, code, Mono.just(body))
                : writeUnchunked(response, code, body);
    }

    private static Mono<Void> writeWithBackpressure(
            ApiRequest request, ServerHttpResponse response, int code, Publisher<byte[]> chunks) {
        return response instanceof LocalResponse local
                ? local.send(chunks)
                : BackpressuredBody.send(request, nettyResponse(response, code), chunks);
    }

    /* Passed directly to Reactor Netty: Spring would treat it as a stream and wrap it in a dozen operators. */
    private static Mono<Void> writeUnchunked(ServerHttpResponse response, int code, byte[] body) {
        return nettyResponse(response, code)
                .sendObject(Unpooled.wrappedBuffer(body))
                .then();
    }

    static HttpServerResponse nettyResponse(ServerHttpResponse response, int code) {
        HttpServerResponse netty = ServerHttpResponseDecorator.getNativeResponse(response);
        return netty.status(code);
    }

    /** Returns the event loop that writes the response, or null for an in-process request. */
    static @Nullable EventLoop eventLoop(ApiRequest request) {
        ServerHttpResponse response = request.exchange().getResponse();
        if (response instanceof LocalResponse) {
            return null;
        }
        Connection connection = ServerHttpResponseDecorator.getNativeResponse(response);
        return connection.channel().eventLoop();
    }

    /**
     * Returns whether it is too late to send an error, because the response is committed or the client has
     * disconnected.
     */
    static boolean isCommittedOrClosed(ServerHttpResponse response) {
        if (response instanceof LocalResponse) {
            return response.isCommitted();
        }
        HttpServerResponse netty = ServerHttpResponseDecorator.getNativeResponse(response);
        return response.isCommitted()
                || netty.hasSentHeaders()
                || !((Connection) netty).channel().isActive();
    }

    static Mono<Void> writeText(ApiRequest request, int code, String text) {
        return writeBytes(request, code, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a body in chunks, which are produced as fast as the client reads them. */
    static Mono<Void> writeChunks(ApiRequest request, String contentType, long length, Publisher<byte[]> chunks) {
        ServerHttpResponse response = prepareResponse(request, 200, contentType);
        response.getHeaders().setContentLength(length);
        request.observation().recordResponseSize(length);
        return request.method().equals("HEAD")
                ? response.setComplete()
                : writeWithBackpressure(request, response, 200, chunks);
    }

    /**
     * Streams a body of unknown length. The headers are flushed immediately, because clients wait for them before the
     * first chunk.
     */
    static Mono<Void> stream(ApiRequest request, String contentType, Publisher<byte[]> chunks) {
        return writeWithBackpressure(request, prepareResponse(request, 200, contentType), 200, chunks);
    }

    /** Writes an error in the format that the request accepts. */
    public static Mono<Void> writeError(ApiRequest request, ApiException rejection) {
        NegotiatedFormat format = request.negotiation().errorFormat();
        if (rejection.details().retryAfterSeconds() > 0) {
            request.exchange()
                    .getResponse()
                    .getHeaders()
                    .set(
                            HttpHeaders.RETRY_AFTER,
                            Integer.toString(rejection.details().retryAfterSeconds()));
        }
        return writeNegotiated(request, rejection.code(), Statuses.fromException(rejection), format);
    }

    /** Writes an error for a request that could not be parsed. */
    public static Mono<Void> writeError(ServerWebExchange exchange, ApiException rejection) {
        NegotiatedFormat format = new ContentNegotiator("", "", Query.EMPTY).errorFormat();
        ServerHttpResponse response = exchange.getResponse();
        response.setStatusCode(HttpStatusCode.valueOf(rejection.code()));
        response.getHeaders().set(HttpHeaders.CONTENT_TYPE, format.contentType());
        return response.writeWith(Mono.just(response.bufferFactory()
                .wrap(ResponseSerializer.serialize(Statuses.fromException(rejection), format))));
    }

    /** Sets the status code and headers, including warnings. */
    static ServerHttpResponse prepareResponse(ApiRequest request, int code, String contentType) {
        ServerHttpResponse response = request.exchange().getResponse();
        response.setStatusCode(HttpStatusCode.valueOf(code));
        HttpHeaders headers = response.getHeaders();
        headers.set(HttpHeaders.CONTENT_TYPE, contentType);
        headers.set(HttpHeaders.CACHE_CONTROL, "no-cache, private");
        if (!request.warnings().isEmpty()) {
            headers.addAll(HttpHeaders.WARNING, WarningHeaders.toHeaderValues(request.warnings()));
        }
        return response;
    }
}
