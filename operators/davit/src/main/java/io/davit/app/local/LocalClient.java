package io.davit.app.local;

import io.davit.apiserver.local.LocalResult;
import io.davit.apiserver.server.LocalCalls;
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
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/**
 * Dispatches requests directly to the in-process server. WebSockets, streamed uploads and proxied requests use the
 * network.
 */
final class LocalClient extends StandardHttpClient<LocalClient, LocalClientFactory, LocalClientFactory.Builder> {

    private static final byte[] EMPTY_BODY = {};

    private final LocalCalls localCalls;
    private final LazyNetworkClient networkClient;

    /** Response bodies that are still open, such as watches. */
    private final Set<AsyncBody> openBodies;

    LocalClient(LocalClientFactory.Builder builder, LocalCalls localCalls, LazyNetworkClient networkClient) {
        super(builder, new AtomicBoolean());
        this.localCalls = localCalls;
        this.networkClient = networkClient;
        this.openBodies = ConcurrentHashMap.newKeySet();
    }

    /** Creates a derived client with different interceptors. It is closed together with {@code origin}. */
    LocalClient(LocalClientFactory.Builder builder, LocalClient origin) {
        super(builder, origin.closed);
        this.localCalls = origin.localCalls;
        this.networkClient = origin.networkClient;
        this.openBodies = origin.openBodies;
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
            StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        if (isClosed()) {
            return CompletableFuture.failedFuture(new IllegalStateException("the client is closed"));
        }
        URI uri = request.uri();
        byte[] body = requestBodyBytes(request);
        if (body == null || !localCalls.serves(uri.getRawPath())) {
            return networkClient.client().consumeBytesDirect(request, consumer);
        }
        String target = uri.getRawQuery() == null ? uri.getRawPath() : uri.getRawPath() + "?" + uri.getRawQuery();
        CompletableFuture<LocalResult> result = localCalls.send(request.method(), target, headers(request), body);
        CompletableFuture<HttpResponse<AsyncBody>> response = new CompletableFuture<>();
        var _ = response.whenComplete((_, abandoned) -> {
            if (abandoned != null) {
                result.cancel(false);
            }
        });
        var _ = result.whenComplete((head, failure) -> {
            if (failure != null) {
                response.completeExceptionally(failure);
                return;
            }
            AsyncBody parts = head.body().subscribeWith(new LocalBody(consumer));
            openBodies.add(parts);
            var _ = parts.done().whenComplete((_, _) -> openBodies.remove(parts));
            if (!response.complete(new Response(request, head, parts)) || isClosed()) {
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

    private static HttpHeaders headers(StandardHttpRequest request) {
        HttpHeaders headers = new HttpHeaders();
        request.headers().forEach(headers::addAll);
        if (request.getContentType() != null) {
            headers.set(HttpHeaders.CONTENT_TYPE, request.getContentType());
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

    private record Response(HttpRequest request, LocalResult head, AsyncBody body) implements HttpResponse<AsyncBody> {

        @Override
        public int code() {
            return head.code();
        }

        @Override
        public List<String> headers(String name) {
            return head.headers().getOrEmpty(name);
        }

        @Override
        public Map<String, List<String>> headers() {
            Map<String, List<String>> all = new LinkedHashMap<>();
            head.headers().forEach(all::put);
            return all;
        }

        @Override
        public Optional<HttpResponse<?>> previousResponse() {
            return Optional.empty();
        }
    }
}
