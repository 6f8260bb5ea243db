package io.davit.operator.runtime.connection;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decorates the Vert.x client so that requests share one connection and one event loop. It is below fabric8's
 * interceptors and retries, so each attempt passes the {@link ConnectionGate}.
 */
final class SharedConnectionClient
        extends StandardHttpClient<SharedConnectionClient, HttpClient.Factory, SharedConnectionClient.Builder> {

    private static final Duration MAX_WAIT_FOR_CONNECTION = Duration.ofSeconds(1);

    private final Transport transport;

    /**
     * What a client shares with those that are derived from it.
     *
     * @param context the Vert.x context for all requests, taken from the first response. Otherwise each calling
     *     thread would get another event loop.
     */
    private record Transport(
            StandardHttpClient<?, ?, ?> delegate, ConnectionGate gate, AtomicReference<@Nullable Context> context) {}

    private SharedConnectionClient(Builder builder, AtomicBoolean closed, Transport transport) {
        super(builder, closed);
        this.transport = transport;
    }

    /** @param delegate creates Vert.x clients */
    static HttpClient.Factory factory(HttpClient.Factory delegate) {
        return () -> new Builder(delegate);
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
            StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        return RefusedStreams.retry(request, () -> transport.gate().send(() -> sendOnSharedContext(request, consumer)));
    }

    private CompletableFuture<HttpResponse<AsyncBody>> sendOnSharedContext(
            StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        Context context = transport.context().get();
        if (context == null || isClosed()) {
            return transport.delegate().consumeBytesDirect(request, (bytes, body) -> {
                transport.context().compareAndSet(null, Vertx.currentContext());
                consumer.consume(bytes, body);
            });
        }
        return CompletableFuture.supplyAsync(
                        () -> transport.delegate().consumeBytesDirect(request, consumer),
                        task -> context.runOnContext(any -> task.run()))
                .thenCompose(Function.identity());
    }

    @Override
    public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
            StandardWebSocketBuilder webSocket, WebSocket.Listener listener) {
        return transport.delegate().buildWebSocketDirect(webSocket, listener);
    }

    @Override
    protected void doClose() {
        transport.delegate().close();
    }

    static final class Builder extends StandardHttpClientBuilder<SharedConnectionClient, HttpClient.Factory, Builder> {

        private Builder(HttpClient.Factory delegateFactory) {
            super(delegateFactory);
        }

        @Override
        protected Builder newInstance(HttpClient.Factory delegateFactory) {
            return new Builder(delegateFactory);
        }

        @Override
        public SharedConnectionClient build() {
            if (client != null) {
                return new SharedConnectionClient(this, client.getClosed(), client.transport);
            }
            ConnectionGate gate = new ConnectionGate(MAX_WAIT_FOR_CONNECTION);
            return new SharedConnectionClient(
                    this, new AtomicBoolean(), new Transport(buildDelegate(), gate, new AtomicReference<>()));
        }

        private StandardHttpClient<?, ?, ?> buildDelegate() {
            HttpClient.Builder delegate = clientFactory
                    .newBuilder()
                    .proxyType(proxyType)
                    .proxyAddress(proxyAddress)
                    .proxyAuthorization(proxyAuthorization)
                    .tlsVersions(tlsVersions);
            if (connectTimeout != null) {
                delegate.connectTimeout(connectTimeout.toNanos(), TimeUnit.NANOSECONDS);
            }
            if (sslContext != null) {
                delegate.sslContext(keyManagers, trustManagers);
            }
            if (tlsServerName != null) {
                delegate.tlsServerName(tlsServerName);
            }
            if (followRedirects) {
                delegate.followAllRedirects();
            }
            return (StandardHttpClient<?, ?, ?>) delegate.build();
        }
    }
}
