package io.davit.operator.runtime.connection;

import io.davit.model.internal.ApiTransport;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardHttpRequest.ByteArrayBodyContent;
import io.fabric8.kubernetes.client.http.StandardHttpRequest.StringBodyContent;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches requests directly to the in-process server. WebSockets, streamed uploads and proxied requests use the
 * network.
 */
final class LocalClient extends StandardHttpClient<LocalClient, LocalClientFactory, LocalClientFactory.Builder> {

    private static final byte[] EMPTY_BODY = {};

    private final ApiTransport transport;
    private final LazyNetworkClient networkClient;

    /** Response bodies that are still open, such as watches. */
    private final Set<AsyncBody> openBodies;

    LocalClient(LocalClientFactory.Builder builder, ApiTransport transport, LazyNetworkClient networkClient) {
        super(builder, new AtomicBoolean());
        this.transport = transport;
        this.networkClient = networkClient;
        this.openBodies = ConcurrentHashMap.newKeySet();
    }

    /** Creates a derived client with different interceptors. It is closed together with {@code origin}. */
    LocalClient(LocalClientFactory.Builder builder, LocalClient origin) {
        super(builder, origin.closed);
        this.transport = origin.transport;
        this.networkClient = origin.networkClient;
        this.openBodies = origin.openBodies;
    }

    @Override
    public <V> CompletableFuture<HttpResponse<V>> sendAsync(HttpRequest request, Class<V> type) {
        if (type != InputStream.class) {
            return super.sendAsync(request, type);
        }
        BodyChannel channel = new BodyChannel();
        CompletableFuture<HttpResponse<AsyncBody>> head = consumeBytes(request, channel);
        CompletableFuture<HttpResponse<V>> response =
                head.thenApply(it -> new Response<>(request, it.code(), it.headers(), type.cast(channel.open(it))));
        var unused = response.whenComplete((any, abandoned) -> {
            if (abandoned != null && !head.cancel(false) && !head.isCompletedExceptionally()) {
                head.join().body().cancel();
            }
        });
        return response;
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
            StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        if (isClosed()) {
            return CompletableFuture.failedFuture(new IllegalStateException("the client is closed"));
        }
        URI uri = request.uri();
        byte[] body = requestBodyBytes(request);
        if (body == null || !transport.serves(uri.getRawPath())) {
            return networkClient.client().consumeBytesDirect(request, consumer);
        }
        String target = uri.getRawQuery() == null ? uri.getRawPath() : uri.getRawPath() + "?" + uri.getRawQuery();
        CompletableFuture<ApiTransport.Response> result =
                transport.send(new ApiTransport.Request(request.method(), target, headers(request), body, null));
        CompletableFuture<HttpResponse<AsyncBody>> response = new CompletableFuture<>();
        var unusedCancellation = response.whenComplete((any, abandoned) -> {
            if (abandoned != null) {
                result.cancel(false);
            }
        });
        var unusedCompletion = result.whenComplete((head, failure) -> {
            if (failure != null) {
                response.completeExceptionally(failure);
                return;
            }
            LocalBody parts = new LocalBody(consumer);
            head.body().subscribe(parts);
            openBodies.add(parts);
            var unused = parts.done().whenComplete((any, error) -> openBodies.remove(parts));
            if (!response.complete(new Response<>(request, head.code(), head.headers(), parts)) || isClosed()) {
                parts.cancel();
            }
        });
        return response;
    }

    /** Returns the request body, or null if it is streamed. */
    private static byte @Nullable [] requestBodyBytes(StandardHttpRequest request) {
        return switch (request.body()) {
            case null -> EMPTY_BODY;
            case StringBodyContent text -> text.getContent().getBytes(StandardCharsets.UTF_8);
            case ByteArrayBodyContent bytes -> bytes.getContent();
            default -> null;
        };
    }

    private static Map<String, List<String>> headers(StandardHttpRequest request) {
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(request.headers());
        if (request.getContentType() != null) {
            headers.put("Content-Type", List.of(request.getContentType()));
        }
        return headers;
    }

    @Override
    public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
            StandardWebSocketBuilder socket, WebSocket.Listener listener) {
        return networkClient.client().buildWebSocketDirect(socket, listener);
    }

    @Override
    protected void doClose() {
        openBodies.forEach(AsyncBody::cancel);
        networkClient.close();
    }

    private record Response<B>(HttpRequest request, int code, Map<String, List<String>> headers, B body)
            implements HttpResponse<B> {

        @Override
        public List<String> headers(String name) {
            return headers.getOrDefault(name, List.of());
        }

        @Override
        public Optional<HttpResponse<?>> previousResponse() {
            return Optional.empty();
        }
    }
}
