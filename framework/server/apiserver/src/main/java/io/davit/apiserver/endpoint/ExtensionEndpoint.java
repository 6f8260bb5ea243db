package io.davit.apiserver.endpoint;

import io.davit.apiserver.aggregation.ApiServiceAvailabilityController;
import io.davit.apiserver.aggregation.ExtensionClient;
import io.davit.apiserver.aggregation.ExtensionServer;
import io.davit.apiserver.metrics.RequestMeters;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.registry.webhook.WebhookCallException;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.util.UriUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;
import reactor.netty.Connection;
import reactor.netty.http.client.HttpClientResponse;
import reactor.netty.http.server.HttpServerRequest;

/** Proxies requests to extension API servers and streams their responses back. */
final class ExtensionEndpoint {

    private final ApiServiceAvailabilityController apiServiceController;
    private final ExtensionClient client;

    ExtensionEndpoint(ApiServiceAvailabilityController apiServiceController, ExtensionClient client) {
        this.apiServiceController = apiServiceController;
        this.client = client;
    }

    Mono<Void> forward(ApiRequest request, ExtensionServer server) {
        request.observation().begin(RequestMeters.ofUnknownResource(RequestMetricLabels.verbLabel(request)));
        String unavailableReason = apiServiceController.unavailableReason(server);
        if (!unavailableReason.isEmpty()) {
            throw unavailableError(server, unavailableReason);
        }
        HttpServerRequest received =
                ServerHttpRequestDecorator.getNativeRequest(request.exchange().getRequest());
        HttpHeaders headers = received.requestHeaders().copy().remove(ApiRequest.RAW_REQUEST_URI_HEADER);
        try {
            if (headers.contains(HttpHeaderNames.UPGRADE) && received.version().equals(HttpVersion.HTTP_1_1)) {
                return upgrade(request, server, headers, ((Connection) received).channel());
            }
            return client.send(
                            server,
                            request.caller(),
                            new ExtensionClient.Request(
                                    request.method(),
                                    buildRequestTarget(request),
                                    headers,
                                    ProxyBodies.requestBody(received)),
                            (response, content) -> respond(request, response, content))
                    .then()
                    .onErrorMap(WebhookCallException.class, failure -> unavailableError(server, failure.message()));
        } catch (WebhookCallException e) {
            throw unavailableError(server, e.message());
        }
    }

    /** Proxies a connection upgrade. */
    private Mono<Void> upgrade(ApiRequest request, ExtensionServer server, HttpHeaders headers, Channel channel) {
        request.exchange().getResponse().setStatusCode(HttpStatus.SWITCHING_PROTOCOLS);
        return client.upgrade(
                        server,
                        request.caller(),
                        new ExtensionClient.Request(
                                request.method(), buildRequestTarget(request), headers, Flux.empty()),
                        channel)
                .flatMap(rejected -> Responses.writeText(request, rejected.code(), rejected.body()))
                .onErrorMap(WebhookCallException.class, failure -> unavailableError(server, failure.message()));
    }

    /** Rebuilds the target from the authorized path, so that the extension server cannot interpret it differently. */
    private static String buildRequestTarget(ApiRequest request) {
        String rawTarget = request.header(ApiRequest.RAW_REQUEST_URI_HEADER);
        int query = rawTarget.indexOf('?');
        return UriUtils.encodePath(request.info().path(), StandardCharsets.UTF_8)
                + (query < 0 ? "" : rawTarget.substring(query));
    }

    private static Mono<Void> respond(ApiRequest request, HttpClientResponse backendResponse, ByteBufFlux content) {
        int code = backendResponse.status().code();
        return code >= 300 && code < 400 && backendResponse.responseHeaders().contains(HttpHeaderNames.LOCATION)
                ? Mono.error(new WebhookCallException(
                        "the backend attempted to redirect this request, which is not permitted"))
                : ProxyBodies.streamResponse(request, backendResponse, content);
    }

    private static ApiException unavailableError(ExtensionServer server, String reason) {
        return new ApiException(
                Reason.SERVICE_UNAVAILABLE,
                "the extension API server of " + server.name() + " is not available: " + reason);
    }
}
