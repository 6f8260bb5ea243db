package io.davit.apiserver.endpoint;

import io.davit.apiserver.aggregation.ExtensionClient;
import io.davit.apiserver.node.NodeAddress;
import io.davit.apiserver.node.NodeClient;
import io.davit.apiserver.webhook.ServiceResolver;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServerRequest;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Proxies HTTP requests to pods and Services through the node's port-forward, because this server may not be on the pod
 * network.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/access-application-cluster/access-cluster-services/">Access services
 *     running on clusters</a>
 */
final class PodProxy {

    private static final GroupVersionResource PODS_RESOURCE = new GroupVersionResource("", "v1", "pods");
    private static final String HTTPS_SCHEME = "https";

    private final Catalog catalog;
    private final NodeClient nodeClient;
    private final Function<ObjectNode, NodeAddress> kubeletAddressResolver;

    /**
     * @param kubeletAddressResolver resolves the agent of a pod's node
     */
    PodProxy(Catalog catalog, NodeClient nodeClient, Function<ObjectNode, NodeAddress> kubeletAddressResolver) {
        this.catalog = catalog;
        this.nodeClient = nodeClient;
        this.kubeletAddressResolver = kubeletAddressResolver;
    }

    /** The proxy target in a path: {@code name}, {@code name:port} or {@code scheme:name:port}. */
    record ProxyTarget(String scheme, String name, String port) {

        static ProxyTarget parse(String text, String kind) {
            String[] parts = text.split(":", -1);
            boolean validScheme =
                    parts.length < 3 || List.of("", "http", HTTPS_SCHEME).contains(parts[0]);
            if (parts.length > 3 || !validScheme) {
                throw ApiException.badRequest("invalid " + kind + " request " + Json.quote(text));
            }
            return switch (parts.length) {
                case 1 -> new ProxyTarget("", parts[0], "");
                case 2 -> new ProxyTarget("", parts[0], parts[1]);
                default -> new ProxyTarget(parts[0], parts[1], parts[2]);
            };
        }

        boolean isSecure() {
            return scheme.equals(HTTPS_SCHEME);
        }
    }

    /** A port of a pod. */
    private record PodPort(ObjectNode pod, int port) {}

    Mono<Void> proxyToPod(ApiRequest request, ObjectNode pod, ProxyTarget name) {
        if (pod.path("status").path("podIP").asString("").isEmpty()) {
            throw ApiException.badRequest("address not allowed");
        }
        return send(request, new PodPort(pod, resolvePort(pod, name.port())), name.isSecure());
    }

    /** Returns the requested port, or by default the first container port. */
    private static int resolvePort(ObjectNode pod, String requested) {
        if (!requested.isEmpty()) {
            if (requested.matches("[0-9]{1,5}")
                    && Integer.parseInt(requested) > 0
                    && Integer.parseInt(requested) < 1 << 16) {
                return Integer.parseInt(requested);
            }
            throw ApiException.badRequest(
                    "the pod port must be a number from 1 to 65535, not " + Json.quote(requested));
        }
        for (JsonNode container : pod.path("spec").path("containers")) {
            int first = container.path("ports").path(0).path("containerPort").asInt(0);
            if (first > 0) {
                return first;
            }
        }
        return 80;
    }

    Mono<Void> proxyToService(ApiRequest request, ServedVersion services, ObjectNode service, ProxyTarget name) {
        JsonNode port = service.path("spec").path("ports").values().stream()
                .filter(each -> name.port().isEmpty()
                        || each.path("name").asString("").equals(name.port())
                        || each.path("port").asString("").equals(name.port()))
                .findFirst()
                .orElseThrow(() -> unavailableError(
                        "no service port " + name.port() + " found for service " + Json.quote(name.name())));
        List<ObjectNode> slices =
                ServiceResolver.listEndpointSlices(catalog, request.info().namespace(), name.name());
        if (slices.isEmpty()) {
            throw ApiException.notFound(services.groupResource(), name.name());
        }
        List<PodPort> backends = findReadyBackends(slices, port.path("name").asString(""));
        if (backends.isEmpty()) {
            throw unavailableError("no endpoints available for service " + Json.quote(name.name()));
        }
        return send(request, backends.get(ThreadLocalRandom.current().nextInt(backends.size())), name.isSecure());
    }

    private static ApiException unavailableError(String reason) {
        return new ApiException(Reason.SERVICE_UNAVAILABLE, reason);
    }

    /** Returns the endpoints of a Service that accept new connections. */
    private List<PodPort> findReadyBackends(List<ObjectNode> slices, String portName) {
        List<PodPort> backends = new ArrayList<>();
        for (ObjectNode slice : slices) {
            for (JsonNode port : slice.path("ports")) {
                if (port.path("name").asString("").equals(portName)
                        && port.path("port").isNumber()) {
                    for (JsonNode endpoint : slice.path("endpoints")) {
                        ObjectNode pod = endpoint.path("conditions")
                                        .path("ready")
                                        .asBoolean(true)
                                ? findPod(
                                        slice.path("metadata").path("namespace").asString(""),
                                        endpoint.path("targetRef"))
                                : null;
                        if (pod != null) {
                            backends.add(new PodPort(pod, port.path("port").asInt(0)));
                        }
                    }
                }
            }
        }
        return backends;
    }

    /**
     * Resolves the pod in the EndpointSlice's own namespace, so that permission to write slices does not grant access
     * to pods in other namespaces.
     */
    private @Nullable ObjectNode findPod(String namespace, JsonNode reference) {
        CachedObject cached = reference.path("kind").asString("").equals("Pod")
                ? catalog.get(PODS_RESOURCE, namespace, reference.path("name").asString(""))
                : null;
        return cached == null ? null : cached.tree();
    }

    private Mono<Void> send(ApiRequest request, PodPort backend, boolean secure) {
        String rawTarget = request.header(ApiRequest.RAW_REQUEST_URI_HEADER);
        String target = ConnectEndpoint.proxyTarget(request);
        boolean isRead = request.method().equals("GET") || request.method().equals("HEAD");
        if (!target.startsWith("/") && isRead) {
            return redirectWithTrailingSlash(request, rawTarget, target);
        }
        if (!request.header("Upgrade").isEmpty()) {
            throw unavailableError("connections to pods cannot be upgraded: use kubectl port-forward");
        }
        HttpServerRequest received =
                ServerHttpRequestDecorator.getNativeRequest(request.exchange().getRequest());
        LinkRewriter links = new LinkRewriter(rawTarget.substring(0, rawTarget.length() - target.length()));
        HttpClient client = nodeClient.createPodClient(
                kubeletAddressResolver.apply(backend.pod()),
                backend.pod().path("metadata").path("namespace").asString(""),
                backend.pod().path("metadata").path("name").asString(""),
                backend.port(),
                secure);
        return client.headers(headers -> copyHeaders(received.requestHeaders(), headers))
                .request(HttpMethod.valueOf(request.method()))
                .uri(target.startsWith("/") ? target : "/" + target)
                .send(ProxyBodies.requestBody(received))
                .response((response, content) -> ProxyBodies.streamResponse(request, response, content, links))
                .then()
                .onErrorMap(
                        failure -> !(failure instanceof ApiException),
                        failure -> unavailableError("error trying to reach service: " + failure.getMessage()));
    }

    /** Redirects to add a trailing slash, without which relative links in the page would resolve incorrectly. */
    private static Mono<Void> redirectWithTrailingSlash(ApiRequest request, String rawTarget, String query) {
        String path = rawTarget.substring(0, rawTarget.length() - query.length());
        request.exchange().getResponse().getHeaders().set("Location", path + "/" + query);
        return Responses.writeText(request, 301, "");
    }

    private static void copyHeaders(HttpHeaders from, HttpHeaders to) {
        from.forEach(header -> {
            if (!ExtensionClient.isReservedHeader(header.getKey())) {
                to.add(header.getKey(), header.getValue());
            }
        });
        to.remove(ApiRequest.RAW_REQUEST_URI_HEADER);
        to.remove(HttpHeaderNames.ACCEPT_ENCODING); // links are rewritten only in uncompressed pages
        to.set("X-Forwarded-Host", from.get(HttpHeaderNames.HOST, ""));
        to.set("X-Forwarded-Proto", HTTPS_SCHEME);
    }
}
