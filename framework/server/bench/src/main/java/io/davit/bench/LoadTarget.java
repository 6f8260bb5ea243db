package io.davit.bench;

import io.davit.pki.Credential;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/** A server under load: its address, the client's credentials and its resource usage. */
final class LoadTarget implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final ApplicationProtocolConfig HTTP2_ALPN_CONFIG = new ApplicationProtocolConfig(
            Protocol.ALPN,
            SelectorFailureBehavior.NO_ADVERTISE,
            SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2);

    private final URI address;
    private final String token;
    private final SslContext sslContext;
    private final ConnectionProvider connectionPool;
    private final HttpClient client;
    private final ConnectionProvider http2ConnectionPool = newConnectionProvider("bench-http2", 1);
    private final HttpClient http2Client;
    private final ProcessUsage usage;

    LoadTarget(URI address, String token, @Nullable String caData, int maxConnections, ProcessUsage usage) {
        this(address, new ClientCredentials(token, null, caData), maxConnections, usage);
    }

    /**
     * @param maxConnections the maximum number of connections
     */
    LoadTarget(URI address, ClientCredentials credentials, int maxConnections, ProcessUsage usage) {
        this.address = address;
        this.token = credentials.token();
        this.sslContext = buildSslContext(sslContextBuilder(credentials));
        this.usage = usage;
        this.connectionPool = newConnectionProvider("bench", maxConnections);
        this.client = createClient(connectionPool);
        SslContext multiplexed =
                buildSslContext(sslContextBuilder(credentials).applicationProtocolConfig(HTTP2_ALPN_CONFIG));
        this.http2Client = createClient(http2ConnectionPool)
                .protocol(HttpProtocol.H2)
                .secure(spec -> spec.sslContext(multiplexed).handshakeTimeout(TIMEOUT));
    }

    static ConnectionProvider newConnectionProvider(String name, int max) {
        return ConnectionProvider.builder(name)
                .maxConnections(max)
                .pendingAcquireMaxCount(-1)
                .pendingAcquireTimeout(TIMEOUT)
                .build();
    }

    /** Returns a client for this server that uses another connection pool. */
    HttpClient createClient(ConnectionProvider provider) {
        return HttpClient.create(provider)
                .baseUrl(address.toString())
                .headers(headers -> {
                    headers.set(HttpHeaderNames.CONTENT_TYPE, "application/json")
                            .set(HttpHeaderNames.ACCEPT, "application/json");
                    if (!token.isEmpty()) {
                        headers.set(HttpHeaderNames.AUTHORIZATION, "Bearer " + token);
                    }
                })
                .secure(spec -> spec.sslContext(sslContext).handshakeTimeout(TIMEOUT));
    }

    ProcessUsage usage() {
        return usage;
    }

    /** Sends a GET, expects 200 and returns the body. */
    Mono<byte[]> get(String path) {
        return get(client, path);
    }

    /** Like {@link #get}, over a single HTTP/2 connection that all clients share. */
    Mono<byte[]> getOverHttp2(String path) {
        return get(http2Client, path);
    }

    private static Mono<byte[]> get(HttpClient httpClient, String path) {
        return httpClient
                .get()
                .uri(path)
                .responseSingle(
                        (response, body) -> expectStatus(response.status().code(), 200, path)
                                .then(body.asByteArray().defaultIfEmpty(new byte[0])));
    }

    /** Sends a GET, expects 200 and returns the length of the discarded body. */
    Mono<Long> getBodyLength(String path) {
        return getBodyLength(client, path);
    }

    Mono<Long> getBodyLength(String path, String mediaType) {
        return getBodyLength(client.headers(headers -> headers.set(HttpHeaderNames.ACCEPT, mediaType)), path);
    }

    /** Returns whether the path exists. */
    boolean pathExists(String path) {
        Integer code = client.get()
                .uri(path)
                .responseSingle((response, body) ->
                        body.then(Mono.just(response.status().code())))
                .block(TIMEOUT);
        if (code == null || (code != 200 && code != 404)) {
            throw unexpectedStatus(code == null ? 0 : code, address + path, "");
        }
        return code == 200;
    }

    private static Mono<Long> getBodyLength(HttpClient httpClient, String path) {
        return httpClient
                .get()
                .uri(path)
                .response((response, body) -> expectStatus(response.status().code(), 200, path)
                        .thenMany(body.map(part -> (long) part.readableBytes())))
                .reduce(0L, Long::sum);
    }

    Mono<Void> create(String path, byte[] object) {
        return send(client, HttpMethod.POST, path, object, List.of(201));
    }

    /** Sends an AdmissionReview and expects 200, regardless of the decision. */
    Mono<Void> sendAdmissionReview(String path, byte[] review) {
        return send(client, HttpMethod.POST, path, review, List.of(200));
    }

    /** Replaces an existing object and returns the result. */
    Mono<byte[]> update(String path, byte[] object) {
        return client.put()
                .uri(path)
                .send(Mono.fromSupplier(() -> Unpooled.wrappedBuffer(object)))
                .responseSingle((response, body) ->
                        expectStatus(response.status().code(), 200, path).then(body.asByteArray()));
    }

    /** Sends a server-side apply, which creates or updates the object. */
    Mono<Void> apply(String path, byte[] object) {
        HttpClient yaml =
                client.headers(headers -> headers.set(HttpHeaderNames.CONTENT_TYPE, "application/apply-patch+yaml"));
        return send(yaml, HttpMethod.PATCH, path, object, List.of(200, 201));
    }

    private static Mono<Void> send(
            HttpClient httpClient, HttpMethod method, String path, byte[] object, List<Integer> expectedStatus) {
        return httpClient
                .request(method)
                .uri(path)
                .send(Mono.fromSupplier(() -> Unpooled.wrappedBuffer(object)))
                .responseSingle((response, body) ->
                        expectedStatus.contains(response.status().code())
                                ? body.then()
                                : body.asString()
                                        .defaultIfEmpty("")
                                        .flatMap(text -> Mono.error(unexpectedStatus(
                                                response.status().code(), path, text))));
    }

    /** Sends a DELETE and returns the status code, ignoring the body. */
    Mono<Integer> delete(String path) {
        return client.request(HttpMethod.DELETE)
                .uri(path)
                .response((response, body) ->
                        body.then(Mono.just(response.status().code())))
                .next();
    }

    @Override
    public void close() {
        connectionPool.disposeLater().block(TIMEOUT);
        http2ConnectionPool.disposeLater().block(TIMEOUT);
    }

    private static Mono<Void> expectStatus(int code, int expectedStatus, String path) {
        return code == expectedStatus ? Mono.empty() : Mono.error(unexpectedStatus(code, path, ""));
    }

    private static BenchException unexpectedStatus(int code, String path, String text) {
        return new BenchException(path + " returned HTTP " + code + (text.isEmpty() ? "" : ": " + text.strip()));
    }

    private static SslContextBuilder sslContextBuilder(ClientCredentials credentials) {
        SslContextBuilder builder = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
        Credential clientCertificate = credentials.certificate();
        if (clientCertificate != null) {
            builder.keyManager(clientCertificate.key(), clientCertificate.chain());
        }
        String caData = credentials.caData();
        return caData == null
                ? builder.trustManager(InsecureTrustManagerFactory.INSTANCE).endpointIdentificationAlgorithm(null)
                : builder.trustManager(new ByteArrayInputStream(caData.getBytes(StandardCharsets.US_ASCII)));
    }

    private static SslContext buildSslContext(SslContextBuilder builder) {
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new BenchException("cannot set up TLS: " + e.getMessage(), e);
        }
    }
}
