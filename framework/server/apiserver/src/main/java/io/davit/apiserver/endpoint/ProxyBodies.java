package io.davit.apiserver.endpoint;

import io.davit.apiserver.aggregation.ExtensionClient;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import org.reactivestreams.Publisher;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;
import reactor.netty.http.client.HttpClientResponse;
import reactor.netty.http.server.HttpServerRequest;

/** Streams the request and response bodies of proxied requests. */
final class ProxyBodies {

    private ProxyBodies() {}

    static Publisher<ByteBuf> body(HttpServerRequest request) {
        HttpHeaders headers = request.requestHeaders();
        boolean any = headers.contains(HttpHeaderNames.CONTENT_LENGTH)
                || headers.contains(HttpHeaderNames.TRANSFER_ENCODING)
                || !request.method().name().equals("GET");
        return any ? request.receive().retain() : Flux.empty();
    }

    /** Streams a proxied response to the client. */
    static Mono<Void> answer(ApiRequest request, HttpClientResponse from, ByteBufFlux content) {
        int code = from.status().code();
        ServerHttpResponse response = Responses.prepare(request, code, "");
        org.springframework.http.HttpHeaders to = response.getHeaders();
        to.clear();
        from.responseHeaders().forEach(header -> {
            if (!ExtensionClient.isHopByHop(header.getKey())) {
                to.add(header.getKey(), header.getValue());
            }
        });
        boolean empty = request.method().equals("HEAD") || code == 204 || code == 304;
        return empty
                ? response.setComplete()
                : BackpressuredBody.send(request, Responses.netty(response, code), content.asByteArray());
    }
}
