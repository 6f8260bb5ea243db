package io.davit.loadbalancer.http;

import io.davit.network.ingress.Request;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.tcp.SslProvider;

/** A reverse proxy that forwards HTTP requests according to {@link HttpRouter}. */
public final class ReverseProxy implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReverseProxy.class);

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);

    private static final int MAX_REQUEST_LINE_BYTES = 16 * 1024;
    static final int MAX_HEADER_BYTES = 64 * 1024;

    /** Hop-by-hop headers, which are not forwarded. */
    private static final Set<String> HOP_BY_HOP_HEADERS = Set.of(
            "connection",
            "keep-alive",
            "proxy-authenticate",
            "proxy-authorization",
            "proxy-connection",
            "te",
            "trailer",
            "transfer-encoding",
            "upgrade");

    private final HttpRouter router;
    private final List<DisposableServer> servers = new ArrayList<>();

    public ReverseProxy(HttpRouter router) {
        this.router = router;
    }

    /** Serves HTTP. */
    public void listen(String address, int port) {
        bind(HttpServer.create(), address, port, false);
    }

    /** Serves HTTPS, selecting the certificate by SNI. */
    public void listenTls(String address, int port) {
        SslContext defaultTls =
                createSslContext(Keyring.inMemory(HostNames.of(List.of("ingress.local")), Clock.systemUTC())
                        .serving());
        HttpServer server = HttpServer.create()
                .secure(spec -> spec.sslContext(defaultTls)
                        .setSniAsyncMappings((host, promise) -> findSslProvider(host, defaultTls, promise)));
        bind(server, address, port, true);
    }

    private void bind(HttpServer server, String address, int port, boolean secure) {
        servers.add(server.host(address)
                .port(port)
                .idleTimeout(IDLE_TIMEOUT)
                .httpRequestDecoder(decoder ->
                        decoder.maxInitialLineLength(MAX_REQUEST_LINE_BYTES).maxHeaderSize(MAX_HEADER_BYTES))
                .handle((request, response) -> handle(request, response, secure))
                .bindNow());
    }

    /**
     * @param host null if the client does not use SNI
     */
    private Future<SslProvider> findSslProvider(
            @Nullable String host, SslContext fallback, Promise<SslProvider> promise) {
        Thread.ofVirtual().name("ingress-certificate").start(() -> {
            try {
                SslContext context = Optional.ofNullable(host)
                        .flatMap(router::findCertificate)
                        .map(ReverseProxy::createSslContext)
                        .orElse(fallback);
                promise.setSuccess(SslProvider.builder().sslContext(context).build());
            } catch (RuntimeException e) {
                promise.setFailure(e);
            }
        });
        return promise;
    }

    private static SslContext createSslContext(Credential credential) {
        try {
            return SslContextBuilder.forServer(
                            credential.key(), credential.chain().toArray(X509Certificate[]::new))
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("invalid certificate: " + e.getMessage(), e);
        }
    }

    private Mono<Void> handle(HttpServerRequest request, HttpServerResponse response, boolean secure) {
        String target = request.uri();
        if (!target.startsWith("/") || target.contains("#")) {
            return reject(response, 400, "the request target must be a path");
        }
        int queryStart = target.indexOf('?');
        String path = queryStart < 0 ? target : target.substring(0, queryStart);
        String query = queryStart < 0 ? "" : target.substring(queryStart);
        String client =
                Objects.requireNonNull(request.remoteAddress()).getAddress().getHostAddress();
        Request ingressRequest = new Request(secure, hostWithoutPort(request), path);
        return Mono.fromCallable(() -> router.route(client, ingressRequest))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(destination -> switch (destination) {
                    case HttpRouter.Rejection rejection -> reject(response, rejection.statusCode(), rejection.reason());
                    case HttpRouter.HttpsRedirect _ -> redirectToHttps(response, ingressRequest.host(), target);
                    case HttpRouter.Backend backend -> forward(request, response, secure, backend, query);
                })
                .onErrorResume(failure -> {
                    LOG.info(
                            "no response for host={} path={} because={}",
                            ingressRequest.host(),
                            path,
                            failure.toString());
                    return response.hasSentHeaders() ? Mono.error(failure) : reject(response, 502, "Bad Gateway");
                });
    }

    /** Uses 308, so that the client keeps its method and body. */
    private static Mono<Void> redirectToHttps(HttpServerResponse response, String host, String target) {
        String authority = host.contains(":") ? "[" + host + "]" : host;
        return reject(
                response.header(HttpHeaderNames.LOCATION, "https://" + authority + target), 308, "Permanent Redirect");
    }

    private static Mono<Void> reject(HttpServerResponse response, int code, String reason) {
        return response.status(code)
                .header(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8")
                .sendString(Mono.just(reason + "\n"))
                .then();
    }

    /** Returns the host without its port. */
    private static String hostWithoutPort(HttpServerRequest request) {
        String host = request.requestHeaders().get(HttpHeaderNames.HOST, "").toLowerCase(Locale.ROOT);
        return host.startsWith("[") ? host.replaceAll("].*|\\[", "") : host.replaceAll(":.*", "");
    }

    private static Mono<Void> forward(
            HttpServerRequest request,
            HttpServerResponse response,
            boolean secure,
            HttpRouter.Backend backend,
            String query) {
        HttpHeaders sent = request.requestHeaders();
        boolean body =
                sent.contains(HttpHeaderNames.CONTENT_LENGTH) || sent.contains(HttpHeaderNames.TRANSFER_ENCODING);
        // The client would take a rewritten path without a leading slash for a URL, and connect to its host.
        String target = (backend.path().startsWith("/") ? "" : "/") + backend.path() + query;
        Consumer<HttpHeaders> forward = headers -> {
            copyHeaders(sent, headers);
            addForwardedHeaders(request, secure, headers);
        };
        if (WebSocketUpgrade.isRequested(request)) {
            FullHttpRequest handshake = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, request.method(), target);
            forward.accept(handshake.headers());
            return WebSocketUpgrade.open(request, backend.address(), handshake).flatMap(declined -> {
                copyHeaders(declined.headers(), response.responseHeaders());
                return response.status(declined.status())
                        .sendByteArray(Mono.just(declined.body()))
                        .then();
            });
        }
        return HttpClient.newConnection()
                .remoteAddress(backend::address)
                .httpResponseDecoder(decoder -> decoder.maxHeaderSize(MAX_HEADER_BYTES))
                .headers(forward)
                .request(request.method())
                .uri(target)
                .send(body ? request.receive().retain() : Flux.empty())
                .response((result, content) -> {
                    response.status(result.status());
                    copyHeaders(result.responseHeaders(), response.responseHeaders());
                    return response.send(content.retain());
                })
                .then();
    }

    private static void copyHeaders(HttpHeaders from, HttpHeaders to) {
        from.forEach(header -> {
            if (!HOP_BY_HOP_HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT))) {
                to.add(header.getKey(), header.getValue());
            }
        });
    }

    private static void addForwardedHeaders(HttpServerRequest request, boolean secure, HttpHeaders headers) {
        InetSocketAddress client = Objects.requireNonNull(request.remoteAddress());
        String address = client.getAddress().getHostAddress();
        headers.set("X-Real-IP", address);
        headers.set("X-Forwarded-For", address);
        headers.set("X-Forwarded-Host", request.requestHeaders().get(HttpHeaderNames.HOST, ""));
        headers.set("X-Forwarded-Proto", secure ? "https" : "http");
    }

    @Override
    public void close() {
        servers.forEach(DisposableServer::disposeNow);
        servers.clear();
    }
}
