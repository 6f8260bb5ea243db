package io.davit.apiserver.endpoint;

import io.davit.apiserver.node.NodeAddress;
import io.davit.apiserver.node.NodeClient;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringEncoder;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.WebsocketServerSpec;

/**
 * Proxies requests to node agents.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/#apiserver-to-kubelet">API
 *     server to kubelet</a>
 */
final class NodeProxy {

    private static final int MAX_ERROR_BODY_BYTES = 64 * 1024;
    private static final String BASE64_PROTOCOL = "base64.binary.k8s.io";

    /** The headers that negotiate a connection upgrade. */
    private static final List<String> UPGRADE_HEADERS = List.of(
            "Connection",
            "Upgrade",
            "Sec-WebSocket-Key",
            "Sec-WebSocket-Version",
            "Sec-WebSocket-Protocol",
            "X-Stream-Protocol-Version");

    /** The query parameters of a pod's {@code log}, which the kubelet API names the same. */
    private static final List<String> LOG_QUERY_PARAMETERS = List.of(
            "follow", "previous", "tailLines", "sinceSeconds", "sinceTime", "timestamps", "limitBytes", "stream");

    /**
     * Maps the query parameters of {@code exec}, {@code attach} and {@code portforward} to their names in the kubelet
     * API.
     */
    private static final Map<String, String> KUBELET_STREAM_PARAMETERS =
            Map.of("stdin", "input", "stdout", "output", "stderr", "error", "tty", "tty");

    private final NodeClient nodeClient;

    NodeProxy(NodeClient nodeClient) {
        this.nodeClient = nodeClient;
    }

    Mono<Void> streamLogs(ApiRequest request, NodeAddress node, String container) {
        QueryStringEncoder target = kubeletUri(request, "containerLogs", container);
        for (String option : LOG_QUERY_PARAMETERS) {
            if (request.query().has(option)) {
                target.addParam(option, request.query().firstValue(option));
            }
        }
        return request.header("Upgrade").equalsIgnoreCase("websocket")
                ? proxyGet(node, target.toString(), (type, body) -> sendOverWebSocket(request, body))
                : proxyGet(request, node, target.toString());
    }

    /** Proxies a GET request. */
    Mono<Void> proxyGet(ApiRequest request, NodeAddress node, String target) {
        return proxyGet(node, target, (type, body) -> Responses.stream(request, type, body));
    }

    /** Streams a log as kube-apiserver does: an empty message, then the bytes in binary or Base64 messages. */
    private static Mono<Void> sendOverWebSocket(ApiRequest request, Flux<byte[]> body) {
        // Subscribes before the handshake, because the client discards a complete response that has no subscriber.
        return Flux.mergeSequential(Mono.just(new byte[0]), body)
                .switchOnFirst((first, messages) -> handshakeAndSend(request, messages))
                .then();
    }

    private static Mono<Void> handshakeAndSend(ApiRequest request, Flux<byte[]> messages) {
        ServerHttpResponse response = request.exchange().getResponse();
        response.setStatusCode(HttpStatus.SWITCHING_PROTOCOLS);
        return Responses.nettyResponse(response, HttpStatus.SWITCHING_PROTOCOLS.value())
                .sendWebsocket(
                        (in, out) -> out.sendObject(
                                        messages.map(bytes -> BASE64_PROTOCOL.equals(out.selectedSubprotocol())
                                                ? new TextWebSocketFrame(
                                                        Base64.getEncoder().encodeToString(bytes))
                                                : new BinaryWebSocketFrame(Unpooled.wrappedBuffer(bytes))))
                                .then()
                                .then(Mono.defer(() -> out.sendClose(WebSocketCloseStatus.NORMAL_CLOSURE.code(), "")))
                                .or(in.receive().then()),
                        WebsocketServerSpec.builder()
                                .protocols("binary.k8s.io," + BASE64_PROTOCOL)
                                .build());
    }

    private Mono<Void> proxyGet(NodeAddress node, String target, BiFunction<String, Flux<byte[]>, Mono<Void>> send) {
        return nodeClient.get(
                node,
                target,
                response -> response.code() == HttpStatus.OK.value()
                        ? send.apply(response.contentType(), response.body())
                        : readErrorBody(response.body())
                                .flatMap(text -> Mono.error(toApiException(response.code(), text))));
    }

    Mono<Void> exec(ApiRequest request, NodeAddress node, String container) {
        QueryStringEncoder target = kubeletUri(request, request.info().subresource(), container);
        KUBELET_STREAM_PARAMETERS.forEach((option, name) -> {
            if (request.query().has(option) && request.query().booleanValue(option)) {
                target.addParam(name, "1");
            }
        });
        request.query().allValues("command").forEach(argument -> target.addParam("command", argument));
        return upgrade(request, node, target.toString());
    }

    Mono<Void> portForward(ApiRequest request, NodeAddress node) {
        QueryStringEncoder target = kubeletUri(request, "portForward", "");
        request.query().allValues("ports").forEach(ports -> {
            for (String port : ports.split(",", -1)) {
                target.addParam("port", port);
            }
        });
        return upgrade(request, node, target.toString());
    }

    private static QueryStringEncoder kubeletUri(ApiRequest request, String endpoint, String container) {
        String pod = "/" + endpoint + "/" + request.info().namespace() + "/"
                + request.info().name();
        return new QueryStringEncoder(container.isEmpty() ? pod : pod + "/" + container);
    }

    /** Proxies a connection upgrade. If the node rejects it, its response is passed on unchanged. */
    Mono<Void> upgrade(ApiRequest request, NodeAddress node, String target) {
        HttpServerRequest nativeRequest =
                ServerHttpRequestDecorator.getNativeRequest(request.exchange().getRequest());
        if (request.header("Upgrade").isEmpty() || !nativeRequest.version().equals(HttpVersion.HTTP_1_1)) {
            throw ApiException.badRequest("Upgrade request required");
        }
        HttpRequest proxied =
                new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.valueOf(request.method()), target);
        UPGRADE_HEADERS.forEach(name -> {
            List<String> values = nativeRequest.requestHeaders().getAll(name);
            if (!values.isEmpty()) {
                proxied.headers().set(name, values);
            }
        });
        proxied.headers().set(HttpHeaderNames.CONTENT_LENGTH, 0);
        request.exchange().getResponse().setStatusCode(HttpStatus.SWITCHING_PROTOCOLS);
        return nodeClient
                .upgrade(node, proxied, ((Connection) nativeRequest).channel())
                .flatMap(rejected -> Responses.writeText(request, rejected.code(), rejected.body()));
    }

    private static ApiException toApiException(int code, String text) {
        String message = text.strip();
        return switch (code) {
            case 400 -> ApiException.badRequest(message);
            case 401, 403 -> ApiException.internal("the node rejected this API server's credentials: " + message);
            case 404 -> new ApiException(Reason.NOT_FOUND, message);
            default -> ApiException.internal(message);
        };
    }

    private static Mono<String> readErrorBody(Flux<byte[]> body) {
        return body.reduceWith(ByteArrayOutputStream::new, (all, chunk) -> {
                    all.write(chunk, 0, Math.min(chunk.length, MAX_ERROR_BODY_BYTES - all.size()));
                    return all;
                })
                .map(all -> all.toString(StandardCharsets.UTF_8));
    }
}
