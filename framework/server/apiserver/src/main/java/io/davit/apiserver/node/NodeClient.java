package io.davit.apiserver.node;

import io.davit.apiserver.webhook.ConnectionFailures;
import io.davit.apiserver.webhook.HttpClients;
import io.davit.apiserver.webhook.ServiceTls;
import io.davit.apiserver.webhook.Tunnel;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.Keyring;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/** An HTTPS client for node agents, which authenticates with an administrator's client certificate. */
public final class NodeClient implements AutoCloseable {

    private static final String CLIENT_USER_NAME = "kube-apiserver-kubelet-client";

    /** Unbounded, because each followed log needs its own connection. */
    private final ConnectionProvider connectionProvider = ConnectionProvider.builder("nodes")
            .maxConnections(Integer.MAX_VALUE)
            .maxIdleTime(Duration.ofSeconds(30))
            .build();

    private final Keyring keyring;
    private final Map<String, SslContext> sslContextsByFingerprint = new ConcurrentHashMap<>();
    private volatile @Nullable Credential clientCertificate;

    public NodeClient(Keyring keyring) {
        this.keyring = keyring;
        keyring.whenRenewed(this::clearCredentials);
    }

    /**
     * A node's response.
     *
     * @param body streamed with backpressure
     */
    public record NodeResponse(int code, String contentType, Flux<byte[]> body) {}

    /**
     * Sends a GET.
     *
     * @param target path and query
     * @param reader must consume or cancel the response
     */
    public Mono<Void> get(NodeAddress node, String target, Function<NodeResponse, Publisher<Void>> reader) {
        return HttpClients.withPool(connectionProvider)
                .secure(spec -> spec.sslContext(sslContextFor(node)))
                .remoteAddress(node::socketAddress)
                .headers(headers -> headers.set(HttpHeaderNames.HOST, node.hostAndPort()))
                .get()
                .uri(target)
                .response((response, content) -> reader.apply(new NodeResponse(
                        response.status().code(),
                        response.responseHeaders().get(HttpHeaderNames.CONTENT_TYPE, "text/plain"),
                        content.asByteArray())))
                .then()
                .onErrorMap(failure -> unreachableError("Get", node, target, failure));
    }

    /**
     * Proxies a connection upgrade to a node. Emits the node's response if it rejects the upgrade; otherwise completes
     * empty, and nothing more may be written to the client.
     */
    public Mono<Tunnel.Rejection> upgrade(NodeAddress node, HttpRequest request, Channel client) {
        request.headers().set(HttpHeaderNames.HOST, node.hostAndPort());
        return Tunnel.open(node.socketAddress(), allocator -> createSslHandler(node, allocator), request, client)
                .onErrorMap(failure -> unreachableError("Upgrade", node, request.uri(), failure));
    }

    private SslHandler createSslHandler(NodeAddress node, ByteBufAllocator allocator) {
        return sslContextFor(node).newHandler(allocator, node.host(), node.port());
    }

    /**
     * Returns an HTTP client for a port of a pod. Each request uses a new connection.
     *
     * @param secure whether the pod uses TLS; its certificate is not verified
     */
    public HttpClient createPodClient(NodeAddress node, String namespace, String pod, int port, boolean secure) {
        String target = "/portForward/" + namespace + "/" + pod + "?port=" + port;
        HttpClient client = HttpClient.newConnection()
                .remoteAddress(node::socketAddress)
                .doOnChannelInit((observer, channel, address) -> channel.pipeline()
                        .addFirst(
                                createSslHandler(node, channel.alloc()),
                                new PortForwardHandler(node.hostAndPort(), target)));
        return secure
                ? client.secure(spec -> spec.sslContext(ServiceTls.createContext(ClientTls.trustingAnybody(null))))
                : client;
    }

    private static Throwable unreachableError(String verb, NodeAddress node, String target, Throwable failure) {
        if (failure instanceof ApiException) {
            return failure;
        }
        String url = "https://" + node.hostAndPort() + target;
        return ApiException.internal(
                verb + " " + Json.quote(url) + ": " + ConnectionFailures.describe(failure, node.socketAddress()));
    }

    private SslContext sslContextFor(NodeAddress node) {
        return sslContextsByFingerprint.computeIfAbsent(
                node.certificateFingerprint(),
                pin -> ServiceTls.createContext(
                        pin.isEmpty()
                                ? ClientTls.trustingAnybody(clientCertificate())
                                : ClientTls.trustingOnly(pin, clientCertificate())));
    }

    private synchronized Credential clientCertificate() {
        Credential cached = clientCertificate;
        if (cached == null) {
            cached = keyring.client(CLIENT_USER_NAME, List.of(Keyring.ADMINISTRATORS));
            clientCertificate = cached;
        }
        return cached;
    }

    private synchronized void clearCredentials() {
        clientCertificate = null;
        sslContextsByFingerprint.clear();
    }

    @Override
    public void close() {
        connectionProvider.dispose();
    }
}
