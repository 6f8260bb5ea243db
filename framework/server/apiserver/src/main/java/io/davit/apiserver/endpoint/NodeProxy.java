package io.davit.apiserver.endpoint;

import io.davit.apiserver.node.NodeAddress;
import io.davit.apiserver.node.NodeClient;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringEncoder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.http.server.HttpServerRequest;

/**
 * Proxies requests to node agents.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/#apiserver-to-kubelet">API
 *     server to kubelet</a>
 */
final class NodeProxy {

    private static final int LONGEST_REFUSAL = 64 * 1024;

    /** The headers that negotiate a connection upgrade. */
    private static final List<String> PROTOCOL = List.of(
            "Connection",
            "Upgrade",
            "Sec-WebSocket-Key",
            "Sec-WebSocket-Version",
            "Sec-WebSocket-Protocol",
            "X-Stream-Protocol-Version");

    /** The query parameters of a pod's {@code log}, which the kubelet API names the same. */
    private static final List<String> LOG_OPTIONS = List.of(
            "follow", "previous", "tailLines", "sinceSeconds", "sinceTime", "timestamps", "limitBytes", "stream");

    /**
     * Maps the query parameters of {@code exec}, {@code attach} and {@code portforward} to their names in the kubelet
     * API.
     */
    private static final Map<String, String> STREAM_OPTIONS =
            Map.of("stdin", "input", "stdout", "output", "stderr", "error", "tty", "tty");

    private final NodeClient nodes;

    NodeProxy(NodeClient nodes) {
        this.nodes = nodes;
    }

    Mono<Void> log(ApiRequest request, NodeAddress node, String container) {
        QueryStringEncoder target = target(request, "containerLogs", container);
        for (String option : LOG_OPTIONS) {
            if (request.query().has(option)) {
                target.addParam(option, request.query().first(option));
            }
        }
        return get(request, node, target.toString());
    }

    /** Proxies a GET request. */
    Mono<Void> get(ApiRequest request, NodeAddress node, String target) {
        return nodes.get(
                node,
                target,
                answer -> answer.code() == HttpStatus.OK.value()
                        ? Responses.stream(request, answer.contentType(), answer.body())
                        : text(answer.body()).flatMap(text -> Mono.error(refusal(answer.code(), text))));
    }

    Mono<Void> exec(ApiRequest request, NodeAddress node, String container) {
        QueryStringEncoder target = target(request, request.info().subresource(), container);
        STREAM_OPTIONS.forEach((option, name) -> {
            if (request.query().has(option) && request.query().flag(option)) {
                target.addParam(name, "1");
            }
        });
        request.query().all("command").forEach(word -> target.addParam("command", word));
        return upgrade(request, node, target.toString());
    }

    Mono<Void> forward(ApiRequest request, NodeAddress node) {
        QueryStringEncoder target = target(request, "portForward", "");
        request.query().all("ports").forEach(ports -> {
            for (String port : ports.split(",", -1)) {
                target.addParam("port", port);
            }
        });
        return upgrade(request, node, target.toString());
    }

    private static QueryStringEncoder target(ApiRequest request, String what, String container) {
        String pod = "/" + what + "/" + request.info().namespace() + "/"
                + request.info().name();
        return new QueryStringEncoder(container.isEmpty() ? pod : pod + "/" + container);
    }

    /** Proxies a connection upgrade. If the node rejects it, its response is passed on unchanged. */
    Mono<Void> upgrade(ApiRequest request, NodeAddress node, String target) {
        HttpServerRequest netty =
                ServerHttpRequestDecorator.getNativeRequest(request.exchange().getRequest());
        if (request.header("Upgrade").isEmpty() || !netty.version().equals(HttpVersion.HTTP_1_1)) {
            throw ApiException.badRequest("Upgrade request required");
        }
        HttpRequest handedOn =
                new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.valueOf(request.method()), target);
        PROTOCOL.forEach(name -> {
            List<String> values = netty.requestHeaders().getAll(name);
            if (!values.isEmpty()) {
                handedOn.headers().set(name, values);
            }
        });
        handedOn.headers().set(HttpHeaderNames.CONTENT_LENGTH, 0);
        request.exchange().getResponse().setStatusCode(HttpStatus.SWITCHING_PROTOCOLS);
        return nodes.upgrade(node, handedOn, ((Connection) netty).channel())
                .flatMap(refused -> Responses.text(request, refused.code(), refused.text()));
    }

    private static ApiException refusal(int code, String text) {
        String message = text.strip();
        return switch (code) {
            case 400 -> ApiException.badRequest(message);
            case 401, 403 -> ApiException.internal("the node rejected this API server's credentials: " + message);
            case 404 -> new ApiException(Reason.NOT_FOUND, message);
            default -> ApiException.internal(message);
        };
    }

    private static Mono<String> text(Flux<byte[]> body) {
        return body.reduceWith(ByteArrayOutputStream::new, (all, piece) -> {
                    all.write(piece, 0, Math.min(piece.length, LONGEST_REFUSAL - all.size()));
                    return all;
                })
                .map(all -> all.toString(StandardCharsets.UTF_8));
    }
}
