package io.davit.operator.runtime.connection;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.SenderContext;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Records a client span for each request that is sent during another observation, such as a reconciliation, and
 * propagates the trace context. A span includes the request's retries. Informers and leader election get no spans.
 *
 * <p>It is not an {@link Interceptor}, because fabric8 gives those no way to match a response with its request.
 */
record ObservedHttpClient(HttpClient delegate, ObservationRegistry registry) implements HttpClient {

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, Class<T> type) {
        return observe(request, traced -> delegate.sendAsync(traced, type));
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytes(
            HttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        return observe(request, traced -> delegate.consumeBytes(traced, consumer));
    }

    private <T> CompletableFuture<HttpResponse<T>> observe(
            HttpRequest request, Function<HttpRequest, CompletableFuture<HttpResponse<T>>> send) {
        if (registry.getCurrentObservation() == null || !(request instanceof StandardHttpRequest standard)) {
            return send.apply(request);
        }
        HttpRequest.Builder traced = standard.newBuilder();
        Observation observation = start(request, traced);
        try {
            CompletableFuture<HttpResponse<T>> result = send.apply(traced.build());
            // Callers cancel the original future to abort the request.
            var unusedStage = result.whenComplete((response, failure) -> stop(observation, response, failure));
            return result;
        } catch (RuntimeException e) {
            stop(observation, null, e);
            throw e;
        }
    }

    private Observation start(HttpRequest request, HttpRequest.Builder traced) {
        SenderContext<HttpRequest.Builder> context =
                new SenderContext<>((carrier, name, value) -> traced.setHeader(name, value), Kind.CLIENT);
        context.setCarrier(traced);
        context.setRemoteServiceName("apiserver");
        return Observation.createNotStarted("kubernetes.client.requests", () -> context, registry)
                .contextualName(request.method())
                .lowCardinalityKeyValue("method", request.method())
                .lowCardinalityKeyValue("code", "none")
                .highCardinalityKeyValue("url.path", request.uri().getRawPath())
                .start();
    }

    private static void stop(Observation observation, @Nullable HttpResponse<?> response, @Nullable Throwable failure) {
        if (response != null) {
            observation.lowCardinalityKeyValue("code", String.valueOf(response.code()));
        }
        if (failure != null) {
            observation.error(failure);
        }
        observation.stop();
    }

    @Override
    public DerivedClientBuilder newBuilder() {
        return new DerivedBuilder(delegate.newBuilder(), registry);
    }

    @Override
    public WebSocket.Builder newWebSocketBuilder() {
        return delegate.newWebSocketBuilder();
    }

    @Override
    public HttpRequest.Builder newHttpRequestBuilder() {
        return delegate.newHttpRequestBuilder();
    }

    @Override
    public boolean isClosed() {
        return delegate.isClosed();
    }

    @Override
    public void close() {
        delegate.close();
    }

    /** Returns a factory for this one client, because fabric8's client builder accepts only factories. */
    Factory asFactory() {
        return new Factory() {
            @Override
            public Builder newBuilder() {
                return new FixedBuilder(this, ObservedHttpClient.this);
            }

            @Override
            public Builder newBuilder(Config config) {
                return newBuilder();
            }
        };
    }

    private static final class FixedBuilder extends StandardHttpClientBuilder<HttpClient, Factory, FixedBuilder> {

        FixedBuilder(Factory factory, HttpClient client) {
            super(factory);
            this.client = client;
        }

        @Override
        protected FixedBuilder newInstance(Factory factory) {
            return new FixedBuilder(factory, client);
        }

        @Override
        public HttpClient build() {
            return client;
        }
    }

    private record DerivedBuilder(DerivedClientBuilder delegate, ObservationRegistry registry)
            implements DerivedClientBuilder {

        @Override
        public HttpClient build() {
            return new ObservedHttpClient(delegate.build(), registry);
        }

        @Override
        public DerivedClientBuilder addOrReplaceInterceptor(String name, Interceptor interceptor) {
            return new DerivedBuilder(delegate.addOrReplaceInterceptor(name, interceptor), registry);
        }

        @Override
        public DerivedClientBuilder authenticatorNone() {
            return new DerivedBuilder(delegate.authenticatorNone(), registry);
        }

        @Override
        public DerivedClientBuilder tag(Object value) {
            return new DerivedBuilder(delegate.tag(value), registry);
        }
    }
}
