package io.davit.console;

import io.davit.apiserver.security.Frontend.Visit;
import io.davit.apiserver.status.Statuses;
import io.davit.console.Upstream.RequestCredentials;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.WebsocketClientSpec;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.WebsocketServerSpec;
import reactor.netty.http.websocket.WebsocketInbound;
import reactor.netty.http.websocket.WebsocketOutbound;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.transport.ProxyProvider;

/**
 * Proxies the console's requests to a cluster and streams the responses back. Only the headers that the console needs
 * are forwarded, in either direction.
 */
final class ClusterProxy implements AutoCloseable {

    private static final List<String> FORWARDED_REQUEST_HEADERS = List.of("Accept", "Content-Type", "Content-Length");
    private static final List<String> FORWARDED_RESPONSE_HEADERS = List.of("Content-Type", "Warning", "Retry-After");
    private static final int MAX_FRAME_BYTES = 1 << 20;

    private final Upstream upstream;
    private final HttpClient baseClient;
    private final ConnectionProvider connectionProvider = ConnectionProvider.builder("davit-console")
            .maxConnections(200)
            .maxIdleTime(Duration.ofSeconds(30))
            .build();

    private @Nullable SSLContext currentSslContext;
    private HttpClient client;

    ClusterProxy(Upstream upstream) {
        this.upstream = upstream;
        URI proxy = upstream.proxyUrl();
        HttpClient direct = HttpClient.create(connectionProvider);
        this.baseClient = proxy == null ? direct : direct.proxy(spec -> configureProxy(proxy, spec));
        this.client = baseClient;
    }

    private static void configureProxy(URI proxy, ProxyProvider.TypeSpec spec) {
        ProxyProvider.Builder builder = spec.type(
                        proxy.getScheme().equals("socks5") ? ProxyProvider.Proxy.SOCKS5 : ProxyProvider.Proxy.HTTP)
                .host(proxy.getHost())
                .port(proxy.getPort());
        if (proxy.getUserInfo() != null) {
            String[] user = proxy.getUserInfo().split(":", 2);
            builder.username(user[0]).password(unused -> user.length > 1 ? user[1] : "");
        }
    }

    private static HttpClient withTls(HttpClient baseClient, SSLContext tls) {
        JdkSslContext context = new JdkSslContext(
                tls, true, null, IdentityCipherSuiteFilter.INSTANCE, null, ClientAuth.NONE, null, false);
        return baseClient.secure(spec -> spec.sslContext(context).handlerConfigurator(handler -> {
            SSLParameters parameters = handler.engine().getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            handler.engine().setSSLParameters(parameters);
        }));
    }

    /** @param token the signed-in user's own token; empty to use the credentials of the {@link Upstream} */
    Mono<Void> forward(Visit visit, String token) {
        // any other target could extend the cluster's host name
        if (!visit.target().startsWith("/")) {
            return Responses.sendError(visit, Statuses.pathNotFound());
        }
        String url = upstream.server() + visit.target();
        return tryForward(visit, url, token, visit.request().method().equals(HttpMethod.GET))
                .onErrorResume(failure -> respondUnreachable(visit, failure));
    }

    private Mono<Void> tryForward(Visit visit, String url, String token, boolean retryOnUnauthorized) {
        boolean isSocket = visit.request().requestHeaders().contains(HttpHeaderNames.UPGRADE, "websocket", true);
        return ConsoleRoutes.runBlocking(() -> token.isEmpty()
                        ? upstream.credentials()
                        : upstream.credentials().withToken(token))
                .flatMap(access -> isSocket
                        ? proxyWebSocket(authorizedClient(access), visit, url)
                        : proxyHttpRequest(access, visit, url, token, retryOnUnauthorized));
    }

    private HttpClient authorizedClient(RequestCredentials access) {
        return clientFor(access.tls()).headers(headers -> {
            headers.set(HttpHeaderNames.USER_AGENT, "davit-console");
            access.headers().forEach(headers::set);
        });
    }

    /** Reuses the client, and so its connections, until the client certificate changes. */
    private synchronized HttpClient clientFor(@Nullable SSLContext sslContext) {
        if (!Objects.equals(sslContext, currentSslContext)) {
            currentSslContext = sslContext;
            client = sslContext == null ? baseClient : withTls(baseClient, sslContext);
        }
        return client;
    }

    /** @param retryOnUnauthorized whether to send the request again with refreshed credentials after a 401 response */
    private Mono<Void> proxyHttpRequest(
            RequestCredentials access, Visit visit, String url, String token, boolean retryOnUnauthorized) {
        HttpServerRequest request = visit.request();
        HttpClient.RequestSender sender = authorizedClient(access)
                .headers(headers -> copyHeaders(FORWARDED_REQUEST_HEADERS, request.requestHeaders(), headers))
                .request(request.method())
                .uri(url);
        return (request.method().equals(HttpMethod.GET)
                        ? sender
                        : sender.send(request.receive().retain()))
                .response((response, body) -> {
                    if (response.status().equals(HttpResponseStatus.UNAUTHORIZED)) {
                        access.onUnauthorized().run();
                        if (retryOnUnauthorized) {
                            return body.then().then(tryForward(visit, url, token, false));
                        }
                    }
                    copyHeaders(
                            FORWARDED_RESPONSE_HEADERS,
                            response.responseHeaders(),
                            visit.response().responseHeaders());
                    return visit.response()
                            .status(response.status())
                            .header(HttpHeaderNames.CACHE_CONTROL, "no-store")
                            .sendHeaders()
                            .send(body.retain(), unused -> true)
                            .then();
                })
                .then();
    }

    private static Mono<Void> proxyWebSocket(HttpClient client, Visit visit, String url) {
        String protocol = visit.request().requestHeaders().get(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL, "");
        return client.websocket(WebsocketClientSpec.builder()
                        .protocols(protocol)
                        .maxFramePayloadLength(MAX_FRAME_BYTES)
                        .build())
                .uri("ws" + url.substring("http".length()))
                .handle((fromCluster, toCluster) -> bridgeWebSockets(visit, protocol, fromCluster, toCluster))
                .then();
    }

    /**
     * Relays WebSocket frames until either side closes. {@code sendWebsocket} alone would complete after the handshake.
     */
    private static Mono<Void> bridgeWebSockets(
            Visit visit, String protocol, WebsocketInbound fromCluster, WebsocketOutbound toCluster) {
        Sinks.Empty<Void> closed = Sinks.empty();
        return visit.response()
                .sendWebsocket(
                        (fromPage, toPage) -> Mono.firstWithSignal(
                                        relayFrames(fromCluster, toPage), relayFrames(fromPage, toCluster))
                                .doFinally(unused -> closed.tryEmitEmpty()),
                        WebsocketServerSpec.builder().protocols(protocol).build())
                .then(closed.asMono());
    }

    private static Mono<Void> relayFrames(WebsocketInbound from, WebsocketOutbound to) {
        return to.sendObject(
                        from.aggregateFrames(MAX_FRAME_BYTES).receive().retain().map(BinaryWebSocketFrame::new))
                .then();
    }

    private Mono<Void> respondUnreachable(Visit visit, Throwable failure) {
        if (visit.response().hasSentHeaders()) {
            return Mono.empty();
        }
        return Responses.sendError(
                visit,
                new ApiException(
                        Reason.SERVICE_UNAVAILABLE, "cannot reach " + upstream.server() + ": " + failure.getMessage()));
    }

    private static void copyHeaders(List<String> names, HttpHeaders from, HttpHeaders to) {
        names.stream().filter(from::contains).forEach(name -> to.set(name, from.getAll(name)));
    }

    @Override
    public void close() {
        connectionProvider.dispose();
    }
}
