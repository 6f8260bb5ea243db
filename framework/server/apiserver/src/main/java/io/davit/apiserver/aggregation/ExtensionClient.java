package io.davit.apiserver.aggregation;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.davit.apiserver.webhook.ConnectionFailures;
import io.davit.apiserver.webhook.HttpClients;
import io.davit.apiserver.webhook.ServiceResolver;
import io.davit.apiserver.webhook.ServiceTls;
import io.davit.apiserver.webhook.Tunnel;
import io.davit.model.error.ApiException;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.FrontProxy;
import io.davit.pki.Pem;
import io.davit.registry.request.Caller;
import io.davit.registry.resource.Catalog;
import io.davit.registry.webhook.WebhookCallException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;
import javax.net.ssl.SSLContext;
import org.reactivestreams.Publisher;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.HttpClientResponse;
import reactor.netty.resources.ConnectionProvider;

/**
 * Sends requests to extension API servers on behalf of a user. It presents the front proxy client certificate and
 * passes the user in headers, which those servers trust only with that certificate.
 */
public final class ExtensionClient implements AutoCloseable {

    /** Each watch needs its own connection. */
    private static final int MAX_CONNECTIONS = 10_000;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_CLIENTS = 200;

    /**
     * The hop-by-hop headers. Headers listed in {@code Connection} are hop-by-hop too, but that list is ignored because
     * it could name any header.
     */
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

    private final ServiceResolver serviceResolver;
    private final FrontProxy frontProxy;
    private final TrustedProxies trustedProxies;
    private final ConnectionProvider connectionProvider = ConnectionProvider.builder("extension-servers")
            .maxConnections(MAX_CONNECTIONS)
            .maxIdleTime(Duration.ofSeconds(60))
            .build();
    private final Cache<ClientKey, HttpClient> clients = Caffeine.newBuilder()
            .maximumSize(MAX_CLIENTS)
            .executor(Runnable::run)
            .build();

    /**
     * @param trustedProxies the request header names that are published to extension servers
     */
    public ExtensionClient(Catalog catalog, FrontProxy frontProxy, TrustedProxies trustedProxies) {
        this.serviceResolver = new ServiceResolver(catalog);
        this.frontProxy = frontProxy;
        this.trustedProxies = trustedProxies;
    }

    /** Returns whether a header is hop-by-hop and must not be proxied. */
    public static boolean isHopByHop(String header) {
        return HOP_BY_HOP_HEADERS.contains(header.toLowerCase(Locale.ROOT));
    }

    /** Returns whether a header must not be proxied because it is hop-by-hop or carries the client's identity. */
    public static boolean isReservedHeader(String header) {
        String name = header.toLowerCase(Locale.ROOT);
        return isHopByHop(name)
                || name.equals("authorization")
                || name.startsWith("impersonate-")
                || name.startsWith("x-remote-");
    }

    /** A request to proxy, with a validated target and the client's headers. */
    public record Request(String method, String target, HttpHeaders headers, Publisher<ByteBuf> body) {

        static Request get(String target) {
            HttpHeaders headers = new DefaultHttpHeaders().set(HttpHeaderNames.ACCEPT, "application/json");
            return new Request("GET", target, headers, Flux.empty());
        }
    }

    /**
     * Sends a request and streams the response to the reader, with backpressure.
     *
     * @throws WebhookCallException if the server's address cannot be resolved or the connection fails
     */
    public <T> Flux<T> send(
            ExtensionServer server,
            Caller user,
            Request request,
            BiFunction<HttpClientResponse, ByteBufFlux, Publisher<T>> reader) {
        InetSocketAddress address = serviceResolver.resolveService(server.service());
        HttpClient client = getOrCreateClient(server)
                .remoteAddress(() -> address)
                .headers(headers -> setHeaders(headers, server, user, request));
        return client.request(HttpMethod.valueOf(request.method()))
                .uri(request.target())
                .send(request.body())
                .response(reader)
                .onErrorMap(
                        failure -> !(failure instanceof ApiException),
                        failure -> new WebhookCallException(
                                ConnectionFailures.describe(Exceptions.unwrap(failure), address)));
    }

    private void setHeaders(HttpHeaders headers, ExtensionServer server, Caller user, Request request) {
        request.headers().forEach(header -> headers.add(header.getKey(), header.getValue()));
        stripHeaders(headers);
        headers.set(HttpHeaderNames.HOST, server.service().host());
        addIdentityHeaders(user, headers);
    }

    /**
     * Proxies a connection upgrade. Emits the server's response if it rejects the upgrade; otherwise completes empty,
     * and nothing more may be written to the client.
     *
     * @throws WebhookCallException as for {@link #send}
     */
    public Mono<Tunnel.Rejection> upgrade(ExtensionServer server, Caller user, Request request, Channel client) {
        InetSocketAddress address = serviceResolver.resolveService(server.service());
        HttpRequest proxied = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1, HttpMethod.valueOf(request.method()), request.target());
        setHeaders(proxied.headers(), server, user, request);
        proxied.headers()
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE)
                .set(HttpHeaderNames.UPGRADE, request.headers().get(HttpHeaderNames.UPGRADE))
                .set(HttpHeaderNames.CONTENT_LENGTH, 0);
        SslContext tls = ServiceTls.createContext(createSslContext(server, frontProxy.client()));
        String host = server.service().host();
        return Tunnel.open(address, allocator -> ServiceTls.createHandler(tls, allocator, host), proxied, client)
                .onErrorMap(failure ->
                        new WebhookCallException(ConnectionFailures.describe(Exceptions.unwrap(failure), address)));
    }

    /** Removes the headers that are meant for this server, and the identity headers that only this server may set. */
    private void stripHeaders(HttpHeaders headers) {
        for (String name : List.copyOf(headers.names())) {
            if (isReservedHeader(name) || isIdentityHeader(name.toLowerCase(Locale.ROOT))) {
                headers.remove(name);
            }
        }
    }

    private boolean isIdentityHeader(String header) {
        return trustedProxies.userHeaders().stream().anyMatch(header::equalsIgnoreCase)
                || trustedProxies.uidHeaders().stream().anyMatch(header::equalsIgnoreCase)
                || trustedProxies.groupHeaders().stream().anyMatch(header::equalsIgnoreCase)
                || trustedProxies.extraPrefixes().stream()
                        .anyMatch(prefix -> header.startsWith(prefix.toLowerCase(Locale.ROOT)));
    }

    private void addIdentityHeaders(Caller user, HttpHeaders headers) {
        headers.set(trustedProxies.userHeaders().getFirst(), user.name());
        trustedProxies.uidHeaders().stream()
                .limit(user.uid().isEmpty() ? 0 : 1)
                .forEach(header -> headers.set(header, user.uid()));
        trustedProxies.groupHeaders().stream().limit(1).forEach(header -> headers.set(header, user.groups()));
        trustedProxies.extraPrefixes().stream()
                .limit(1)
                .forEach(prefix ->
                        user.extra().forEach((key, values) -> headers.set(prefix + escapeExtraKey(key), values)));
    }

    /** Escapes the characters of an extra key that are not allowed in header names. */
    private static String escapeExtraKey(String key) {
        return URLEncoder.encode(key, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
    }

    private HttpClient getOrCreateClient(ExtensionServer server) {
        Credential credential = frontProxy.client();
        return clients.get(
                new ClientKey(server, credential.certificate()),
                key -> ServiceTls.configureTls(
                        HttpClients.withPool(connectionProvider)
                                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT_TIMEOUT.toMillis()),
                        createSslContext(server, credential),
                        server.service().host()));
    }

    private static SSLContext createSslContext(ExtensionServer server, Credential credential) {
        if (server.insecureSkipTlsVerify()) {
            return ClientTls.trustingAnybody(credential);
        }
        try {
            List<X509Certificate> caCertificates = server.caBundle().isEmpty()
                    ? List.of()
                    : Pem.certificates(Base64.getMimeDecoder().decode(server.caBundle()));
            return ClientTls.trusting(caCertificates, credential);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("spec.caBundle contains no PEM certificates", e);
        }
    }

    @Override
    public void close() {
        connectionProvider.dispose();
    }

    private record ClientKey(ExtensionServer server, X509Certificate clientCertificate) {}
}
