package io.davit.metricsserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsExchange;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the {@code nodes} and {@code pods} resources of {@code metrics.k8s.io/v1beta1}. */
final class MetricsApi implements HttpHandler {

    private static final Logger LOG = LoggerFactory.getLogger(MetricsApi.class);
    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();
    private static final String API_VERSION = "metrics.k8s.io/v1beta1";
    private static final String BASE_PATH = "/apis/" + API_VERSION;
    private static final String METRICS_WINDOW = "10s";
    private static final long BYTES_PER_KIB = 1024;

    private final KubernetesClient client;
    private final KubeletScraper kubeletScraper;
    private final RequestHeaderAuthentication authentication;

    MetricsApi(KubernetesClient client, KubeletScraper kubeletScraper, RequestHeaderAuthentication authentication) {
        this.client = client;
        this.kubeletScraper = kubeletScraper;
        this.authentication = authentication;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            ObjectNode response;
            try {
                response = responseFor(exchange);
            } catch (KubernetesClientException e) {
                response = errorStatus(e.getCode() == 0 ? 500 : e.getCode(), "", String.valueOf(e.getMessage()));
            } catch (RuntimeException e) {
                LOG.warn(
                        "metrics request failed path={}",
                        exchange.getRequestURI().getPath(),
                        e);
                response = errorStatus(500, "InternalError", "Internal error occurred: " + e.getMessage());
            }
            byte[] body = OBJECT_MAPPER.writeValueAsBytes(response);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(response.path("code").asInt(200), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private ObjectNode responseFor(HttpExchange exchange) throws IOException {
        X509Certificate certificate =
                (X509Certificate) ((HttpsExchange) exchange).getSSLSession().getPeerCertificates()[0];
        if (!authentication.isAllowed(certificate)) {
            return errorStatus(401, "Unauthorized", "Unauthorized");
        }
        String path = exchange.getRequestURI().getPath();
        if (path.equals(BASE_PATH)) {
            return apiResourceList();
        }
        if (!exchange.getRequestMethod().equals("GET")) {
            return errorStatus(
                    405, "MethodNotAllowed", "the server does not allow this method on the requested resource");
        }
        ListOptions options = parseListOptions(exchange.getRequestURI().getRawQuery());
        String[] parts = path.startsWith(BASE_PATH + "/")
                ? path.substring(BASE_PATH.length() + 1).split("/")
                : new String[0];
        return switch (parts.length == 0 ? "" : parts[0] + parts.length) {
            case "nodes1" -> listNodeMetrics(options);
            case "nodes2" -> singleItemOrNotFound(listNodeMetrics(listOptionsForName(parts[1])), "nodes", parts[1]);
            case "pods1" -> listPodMetrics("", options);
            case "namespaces3" -> parts[2].equals("pods") ? listPodMetrics(parts[1], options) : notFound();
            case "namespaces4" ->
                parts[2].equals("pods")
                        ? singleItemOrNotFound(
                                listPodMetrics(parts[1], listOptionsForName(parts[3])),
                                "pods",
                                parts[1] + "/" + parts[3])
                        : notFound();
            default -> notFound();
        };
    }

    private static ObjectNode notFound() {
        return errorStatus(404, "NotFound", "the server could not find the requested resource");
    }

    private static ObjectNode apiResourceList() {
        ObjectNode list = OBJECT_MAPPER
                .createObjectNode()
                .put("kind", "APIResourceList")
                .put("apiVersion", "v1")
                .put("groupVersion", API_VERSION);
        ArrayNode resources = list.putArray("resources");
        populateApiResource(resources.addObject(), "nodes", false, "NodeMetrics");
        populateApiResource(resources.addObject(), "pods", true, "PodMetrics");
        return list;
    }

    private static void populateApiResource(ObjectNode resource, String name, boolean namespaced, String kind) {
        resource.put("name", name)
                .put("singularName", "")
                .put("namespaced", namespaced)
                .put("kind", kind)
                .putArray("verbs")
                .add("get")
                .add("list");
    }

    private static ListOptions listOptionsForName(String name) {
        return new ListOptionsBuilder()
                .withFieldSelector("metadata.name=" + name)
                .build();
    }

    /** Extracts the selectors from a query, to pass them to the API server when listing nodes and pods. */
    private static ListOptions parseListOptions(String query) {
        Map<String, String> parameters = new HashMap<>();
        Stream.of(Objects.requireNonNullElse(query, "").split("&")).forEach(each -> {
            String[] pair = each.split("=", 2);
            parameters.put(pair[0], pair.length < 2 ? "" : URLDecoder.decode(pair[1], StandardCharsets.UTF_8));
        });
        return new ListOptionsBuilder()
                .withLabelSelector(parameters.get("labelSelector"))
                .withFieldSelector(parameters.get("fieldSelector"))
                .build();
    }

    private ObjectNode listNodeMetrics(ListOptions options) {
        List<Node> nodes = client.nodes().list(options).getItems();
        Map<String, JsonNode> summaries = kubeletScraper.fetchStatsSummaries(
                nodes.stream().map(node -> node.getMetadata().getName()).toList());
        ObjectNode list = newList("NodeMetricsList");
        for (Node node : nodes) {
            JsonNode stats = summaries
                    .getOrDefault(node.getMetadata().getName(), OBJECT_MAPPER.createObjectNode())
                    .path("node");
            if (hasMetrics(stats)) {
                ObjectNode item = addItem(list, "NodeMetrics", node.getMetadata(), stats);
                writeUsage(item.putObject("usage"), stats);
            }
        }
        return list;
    }

    private ObjectNode listPodMetrics(String namespace, ListOptions options) {
        List<Pod> pods = (namespace.isEmpty()
                        ? client.pods().inAnyNamespace()
                        : client.pods().inNamespace(namespace))
                .list(options).getItems().stream()
                        .filter(pod -> pod.getSpec().getNodeName() != null
                                && !pod.getSpec().getNodeName().isEmpty())
                        .toList();
        Map<String, JsonNode> statsByPodUid = new HashMap<>();
        kubeletScraper
                .fetchStatsSummaries(
                        pods.stream().map(pod -> pod.getSpec().getNodeName()).toList())
                .values()
                .forEach(summary -> summary.path("pods")
                        .forEach(pod ->
                                statsByPodUid.put(pod.path("podRef").path("uid").asText(), pod)));
        ObjectNode list = newList("PodMetricsList");
        for (Pod pod : pods) {
            JsonNode stats = statsByPodUid.get(pod.getMetadata().getUid());
            if (stats != null && stats.path("containers").valueStream().anyMatch(MetricsApi::hasMetrics)) {
                ObjectNode item = addItem(list, "PodMetrics", pod.getMetadata(), stats);
                ArrayNode containers = item.putArray("containers");
                stats.path("containers")
                        .valueStream()
                        .filter(MetricsApi::hasMetrics)
                        .forEach(each -> writeUsage(
                                containers
                                        .addObject()
                                        .put("name", each.path("name").asText())
                                        .putObject("usage"),
                                each));
            }
        }
        return list;
    }

    private static boolean hasMetrics(JsonNode object) {
        return object.path("cpu").has("usageNanoCores") && object.path("memory").has("workingSetBytes");
    }

    private static ObjectNode newList(String kind) {
        ObjectNode list = OBJECT_MAPPER.createObjectNode().put("kind", kind).put("apiVersion", API_VERSION);
        list.putObject("metadata");
        list.putArray("items");
        return list;
    }

    private static ObjectNode addItem(ObjectNode list, String kind, ObjectMeta object, JsonNode stats) {
        JsonNode time = stats.path("cpu").has("time")
                ? stats.path("cpu").path("time")
                : stats.path("containers").path(0).path("cpu").path("time");
        ObjectNode item =
                ((ArrayNode) list.path("items")).addObject().put("kind", kind).put("apiVersion", API_VERSION);
        ObjectNode metadata = item.putObject("metadata").put("name", object.getName());
        if (object.getNamespace() != null) {
            metadata.put("namespace", object.getNamespace());
        }
        metadata.put("creationTimestamp", time.asText());
        if (object.getLabels() != null && !object.getLabels().isEmpty()) {
            metadata.set("labels", OBJECT_MAPPER.valueToTree(object.getLabels()));
        }
        return item.put("timestamp", time.asText()).put("window", METRICS_WINDOW);
    }

    /** Writes the usage in the units that metrics-server uses. */
    private static void writeUsage(ObjectNode usage, JsonNode stats) {
        usage.put("cpu", stats.path("cpu").path("usageNanoCores").asLong() + "n")
                .put("memory", stats.path("memory").path("workingSetBytes").asLong() / BYTES_PER_KIB + "Ki");
    }

    /** Returns the only item of a list. */
    private static ObjectNode singleItemOrNotFound(ObjectNode list, String resource, String name) {
        return list.path("items").isEmpty()
                ? errorStatus(404, "NotFound", resource + ".metrics.k8s.io \"" + name + "\" not found")
                : (ObjectNode) list.path("items").path(0);
    }

    private static ObjectNode errorStatus(int code, String reason, String message) {
        ObjectNode status =
                OBJECT_MAPPER.createObjectNode().put("kind", "Status").put("apiVersion", "v1");
        status.putObject("metadata");
        return status.put("status", "Failure")
                .put("message", message)
                .put("reason", reason)
                .put("code", code);
    }
}
