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

    /**
     * Gives a proxied page an origin of its own. With this server's, its scripts could read the console's storage, and
     * call the API with the browser's client certificate. A policy that the page sends itself can only add restrictions.
     *
     * @see <a href="https://www.w3.org/TR/CSP3/#directive-sandbox">The sandbox directive</a>
     */
    static void sandbox(ServerHttpResponse response) {
        response.getHeaders().add("Content-Security-Policy", "sandbox allow-downloads allow-forms allow-scripts");
    }

    static Publisher<ByteBuf> requestBody(HttpServerRequest request) {
        HttpHeaders headers = request.requestHeaders();
        boolean hasBody = headers.contains(HttpHeaderNames.CONTENT_LENGTH)
                || headers.contains(HttpHeaderNames.TRANSFER_ENCODING)
                || !request.method().name().equals("GET");
        return hasBody ? request.receive().retain() : Flux.empty();
    }

    /** Streams a proxied response to the client. */
    static Mono<Void> streamResponse(ApiRequest request, HttpClientResponse backendResponse, ByteBufFlux content) {
        return streamResponse(request, backendResponse, content.asByteArray());
    }

    /** Streams a pod's response to the client, with its redirects and links pointing at the proxy. */
    static Mono<Void> streamResponse(
            ApiRequest request, HttpClientResponse backendResponse, ByteBufFlux content, LinkRewriter linkRewriter) {
        HttpHeaders headers = backendResponse.responseHeaders();
        String location = headers.get(HttpHeaderNames.LOCATION);
        if (location != null) {
            headers.set(HttpHeaderNames.LOCATION, linkRewriter.rewriteUrl(location));
        }
        if (!headers.get(HttpHeaderNames.CONTENT_TYPE, "").startsWith("text/html")
                || headers.contains(HttpHeaderNames.CONTENT_ENCODING)
                || headers.contains(HttpHeaderNames.CONTENT_RANGE)) {
            return streamResponse(request, backendResponse, content);
        }
        headers.remove(HttpHeaderNames.CONTENT_LENGTH);
        return streamResponse(
                request,
                backendResponse,
                content.asByteArray()
                        .map(linkRewriter::rewriteChunk)
                        .concatWith(Mono.fromSupplier(linkRewriter::finish))
                        .filter(part -> part.length > 0));
    }

    private static Mono<Void> streamResponse(
            ApiRequest request, HttpClientResponse backendResponse, Flux<byte[]> content) {
        int code = backendResponse.status().code();
        ServerHttpResponse response = Responses.prepareResponse(request, code, "");
        org.springframework.http.HttpHeaders responseHeaders = response.getHeaders();
        responseHeaders.clear();
        backendResponse.responseHeaders().forEach(header -> {
            if (!ExtensionClient.isHopByHop(header.getKey())) {
                responseHeaders.add(header.getKey(), header.getValue());
            }
        });
        sandbox(response);
        boolean empty = request.method().equals("HEAD") || code == 204 || code == 304;
        return empty
                ? response.setComplete()
                : BackpressuredBody.send(request, Responses.nettyResponse(response, code), content);
    }
}
