package io.davit.apiserver.endpoint;

import io.davit.apiserver.node.NodeAddress;
import io.davit.apiserver.node.NodeClient;
import io.davit.apiserver.request.Query;
import io.davit.apiserver.request.RequestInfo;
import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.registry.Registry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.subresource.ConnectAdmission;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.write.FieldValidation;
import io.davit.registry.write.WriteOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the streaming subresources of nodes, pods and Services: logs, exec, attach, port-forward and proxy. Validates
 * each request, then proxies it to the node agent.
 */
final class ConnectEndpoint {

    /** The subresources that this class serves. */
    static final Set<String> SUBRESOURCES = Set.of("log", "exec", "attach", "portforward", "proxy");

    private static final Pattern DIGITS_PATTERN = Pattern.compile("[0-9]+");
    private static final GroupResource PODS_RESOURCE = new GroupResource("", "pods");
    private static final GroupResource NODES_RESOURCE = new GroupResource("", "nodes");

    private static final List<String> STREAM_FLAGS = List.of("stdin", "stdout", "stderr", "tty");

    private final Catalog catalog;
    private final ConnectAdmission admission;
    private final Authorizer authorizer;
    private final NodeProxy nodeProxy;
    private final PodProxy podProxy;

    ConnectEndpoint(Registry registry, NodeClient nodes) {
        this.catalog = registry.catalog();
        this.admission = registry.connect();
        this.authorizer = registry.authorizer();
        this.nodeProxy = new NodeProxy(nodes);
        this.podProxy = new PodProxy(catalog, nodes, this::resolveKubeletAddress);
    }

    Mono<Void> connect(ApiRequest request, ServedVersion servedVersion) {
        RequestInfo info = request.info();
        if (info.subresource().equals("log")) {
            return streamLogs(request, servedVersion);
        }
        requireCreatePermission(request, servedVersion);
        admit(request, servedVersion);
        return switch (info.subresource()) {
            case "exec", "attach" -> {
                ObjectNode pod = requirePod(servedVersion, info);
                String container = resolveContainerName(pod, request.query());
                yield nodeProxy.exec(request, resolveKubeletAddress(pod), container);
            }
            case "portforward" ->
                nodeProxy.portForward(request, resolveKubeletAddress(requirePod(servedVersion, info)));
            default -> proxy(request, servedVersion);
        };
    }

    /** A WebSocket begins with a GET but grants the same access as a POST, so it requires the create verb. */
    private void requireCreatePermission(ApiRequest request, ServedVersion servedVersion) {
        RequestInfo info = request.info();
        if (info.verb().equals("get")
                && servedVersion.groupResource().equals(PODS_RESOURCE)
                && !info.subresource().equals("proxy")) {
            Action create = new Action.OnResource(
                    "create", "", info.resource(), info.subresource(), info.namespace(), info.name());
            if (!authorizer.decide(request.caller(), create).allowed()) {
                throw ApiException.forbidden(PODS_RESOURCE, info.name(), "");
            }
        }
    }

    private void admit(ApiRequest request, ServedVersion servedVersion) {
        RequestInfo info = request.info();
        ObjectNode options = buildConnectOptions(request.query(), info);
        ResourceTarget target = new ResourceTarget(servedVersion, info.namespace(), info.name(), info.subresource());
        admission.admit(
                target,
                options,
                new WriteOptions(
                        false,
                        FieldValidation.IGNORE,
                        "",
                        request.caller(),
                        Json.object(),
                        request.warnings()::add,
                        request.auditContext()::annotate));
    }

    private static ObjectNode buildConnectOptions(Query query, RequestInfo info) {
        ObjectNode options = Json.object();
        switch (info.subresource()) {
            case "exec", "attach" -> {
                for (String flag : STREAM_FLAGS) {
                    if (query.has(flag) && query.booleanValue(flag)) {
                        options.put(flag, true);
                    }
                }
                putIfNotEmpty(options, "container", query.firstValue("container"));
                if (info.subresource().equals("exec")) {
                    options.set("command", toArrayOrNull(query.allValues("command")));
                }
            }
            case "portforward" -> {
                ArrayNode ports = Json.array();
                query.allValues("ports")
                        .forEach(value -> Stream.of(value.split(",", -1))
                                .map(ConnectEndpoint::parsePort)
                                .forEach(ports::add));
                if (!ports.isEmpty()) {
                    options.set("ports", ports);
                }
            }
            default -> putIfNotEmpty(options, "path", proxyPath(info, info.path()));
        }
        return options;
    }

    /** Returns the part of the path after the {@code proxy} segment. Earlier segments may contain that word too. */
    private static String proxyPath(RequestInfo info, String path) {
        String[] parts = path.split("/", info.namespace().isEmpty() ? 6 : 8);
        return parts[parts.length - 1].substring("proxy".length());
    }

    /** Returns the raw path after the {@code proxy} segment, with the query. */
    static String proxyTarget(ApiRequest request) {
        return proxyPath(request.info(), request.header(ApiRequest.RAW_REQUEST_URI_HEADER));
    }

    private static void putIfNotEmpty(ObjectNode options, String name, String value) {
        if (!value.isEmpty()) {
            options.put(name, value);
        }
    }

    /** Returns JSON null for an empty list, as upstream serializes an empty required field. */
    private static JsonNode toArrayOrNull(List<String> values) {
        ArrayNode list = Json.array();
        values.forEach(list::add);
        return list.isEmpty() ? list.nullNode() : list;
    }

    private static int parsePort(String port) {
        String reason = "invalid syntax";
        if (DIGITS_PATTERN.matcher(port).matches()) {
            try {
                return Integer.parseInt(port);
            } catch (NumberFormatException e) {
                reason = "value out of range";
            }
        }
        throw ApiException.badRequest(
                "cannot convert to []int32: strconv.ParseUint: parsing " + Json.quote(port) + ": " + reason);
    }

    private Mono<Void> streamLogs(ApiRequest request, ServedVersion servedVersion) {
        validateLogOptions(request);
        ObjectNode pod = requirePod(servedVersion, request.info());
        String container = resolveContainerName(pod, request.query());
        if (!nodeName(pod).isEmpty()) {
            return nodeProxy.streamLogs(request, resolveKubeletAddress(pod), container);
        }
        ServerHttpResponse response = request.exchange().getResponse();
        response.setStatusCode(HttpStatus.NO_CONTENT);
        return response.setComplete();
    }

    private static void validateLogOptions(ApiRequest request) {
        Query query = request.query();
        Long since = query.longValue("sinceSeconds");
        Long tail = query.longValue("tailLines");
        Long limit = query.longValue("limitBytes");
        FieldErrors errors = new FieldErrors();
        if (tail != null && tail < 0) {
            errors.invalid(FieldPath.of("tailLines"), tail, "must be greater than or equal to 0");
        }
        if (limit != null && limit < 1) {
            errors.invalid(FieldPath.of("limitBytes"), limit, "must be greater than 0");
        }
        if (since != null && query.has("sinceTime")) {
            errors.forbidden(FieldPath.of("[]"), "at most one of `sinceTime` or `sinceSeconds` may be specified");
        } else if (since != null && since < 1) {
            errors.invalid(FieldPath.of("sinceSeconds"), since, "must be greater than 0");
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid("", "PodLogOptions", request.info().name(), errors.causes());
        }
    }

    private static ObjectNode requirePod(ServedVersion servedVersion, RequestInfo info) {
        return requireObject(servedVersion, info.namespace(), info.name());
    }

    private static ObjectNode requireObject(ServedVersion servedVersion, String namespace, String name) {
        CachedObject cached =
                servedVersion.storage().cache().get(servedVersion.storage().key(namespace, name));
        if (cached == null) {
            throw ApiException.notFound(servedVersion.groupResource(), name);
        }
        return cached.tree();
    }

    /**
     * Returns the requested container. Rejects an unknown name, and requires a name if the pod has several containers.
     */
    private static String resolveContainerName(ObjectNode pod, Query query) {
        List<String> names = new ArrayList<>();
        for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
            pod.path("spec")
                    .path(list)
                    .forEach(each -> names.add(each.path("name").asString("")));
        }
        String name = pod.path("metadata").path("name").asString("");
        String requested = query.firstValue("container");
        JsonNode main = pod.path("spec").path("containers");
        if (requested.isEmpty() && main.size() == 1) {
            return main.path(0).path("name").asString("");
        }
        if (requested.isEmpty()) {
            throw ApiException.badRequest("a container name must be specified for pod " + name + ", choose one of: ["
                    + String.join(" ", names) + "]");
        }
        if (!names.contains(requested)) {
            throw ApiException.badRequest("container " + requested + " is not valid for pod " + name);
        }
        return requested;
    }

    private static String nodeName(ObjectNode pod) {
        return pod.path("spec").path("nodeName").asString("");
    }

    /** Returns the address of the agent on the pod's node. */
    private NodeAddress resolveKubeletAddress(ObjectNode pod) {
        String node = nodeName(pod);
        if (node.isEmpty()) {
            throw ApiException.badRequest(
                    "pod " + pod.path("metadata").path("name").asString("") + " does not have a host assigned");
        }
        // a missing node is reported under the pods resource
        return resolveKubeletAddress(node, PODS_RESOURCE);
    }

    private NodeAddress resolveKubeletAddress(String node, GroupResource notFoundResource) {
        CachedObject cached = catalog.get(new GroupVersionResource("", "v1", "nodes"), "", node);
        if (cached == null) {
            throw ApiException.notFound(notFoundResource, node);
        }
        NodeAddress address = NodeAddress.of(cached.tree());
        if (address.host().isEmpty()) {
            throw new ApiException(
                    Reason.SERVICE_UNAVAILABLE,
                    "node \"" + node + "\" has no address at which its agent can be reached");
        }
        return address;
    }

    private Mono<Void> proxy(ApiRequest request, ServedVersion servedVersion) {
        RequestInfo info = request.info();
        String kind = servedVersion.definition().singular();
        PodProxy.ProxyTarget name = PodProxy.ProxyTarget.parse(info.name(), kind);
        return switch (kind) {
            case "node" -> proxyToNode(request, resolveKubeletAddress(name.name(), NODES_RESOURCE));
            case "service" ->
                podProxy.proxyToService(
                        request, servedVersion, requireObject(servedVersion, info.namespace(), name.name()), name);
            default -> podProxy.proxyToPod(request, requireObject(servedVersion, info.namespace(), name.name()), name);
        };
    }

    /** Proxies the raw request path to the node agent. */
    private Mono<Void> proxyToNode(ApiRequest request, NodeAddress node) {
        String target = proxyTarget(request);
        String path = target.startsWith("/") ? target : "/" + target;
        if (!request.header("Upgrade").isEmpty()) {
            return nodeProxy.upgrade(request, node, path);
        }
        if (!request.method().equals("GET")) {
            throw ApiException.methodNotSupported(NODES_RESOURCE, request.info().verb());
        }
        ProxyBodies.sandbox(request.exchange().getResponse());
        return nodeProxy.proxyGet(request, node, path);
    }
}
