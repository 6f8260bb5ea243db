package io.davit.scheduler.profile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.scheduler.cluster.NodeInfo;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.configuration.ExtenderSettings;
import io.davit.scheduler.plugin.FilterPlugin.Reason;
import io.davit.scheduler.plugin.SchedulingException;
import io.davit.scheduler.plugin.ScorePlugin;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Calls a scheduler extender for the nodes that passed all filters.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/extend-kubernetes/#scheduling-extensions">Scheduling extensions</a>
 */
public final class Extender {

    private static final ObjectMapper JSON_MAPPER = new KubernetesJson().mapper();

    /** Scales extender scores (0 to 10) to plugin scores (0 to 100). */
    private static final int SCORE_SCALE_FACTOR = 10;

    private final ExtenderSettings settings;
    private final HttpClient httpClient;

    Extender(ExtenderSettings settings) {
        this.settings = settings;
        this.httpClient =
                HttpClient.newBuilder().connectTimeout(settings.timeout()).build();
    }

    private boolean isInterested(PodInfo pod) {
        return settings.managedResources().isEmpty()
                || pod.requests().keySet().stream()
                        .anyMatch(resource -> settings.managedResources().contains(resource));
    }

    /**
     * Returns the nodes that the extender accepts.
     *
     * @param rejected receives the other nodes
     */
    public List<NodeInfo> filter(PodInfo pod, List<NodeInfo> nodes, Map<NodeInfo, List<Reason>> rejected) {
        if (settings.filterVerb().isEmpty() || !isInterested(pod) || nodes.isEmpty()) {
            return nodes;
        }
        JsonNode response;
        try {
            response = send(settings.filterVerb(), extenderArgs(pod, nodes));
            if (!response.path("Error").asText("").isEmpty()) {
                throw new SchedulingException(describeEndpoint(settings.filterVerb()) + ": "
                        + response.path("Error").asText());
            }
        } catch (SchedulingException e) {
            if (settings.ignorable()) {
                return nodes;
            }
            throw e;
        }
        Set<String> acceptedNodeNames = nodeNames(response);
        List<NodeInfo> fitting = new ArrayList<>();
        for (NodeInfo node : nodes) {
            JsonNode unresolvable = response.path("FailedAndUnresolvableNodes").path(node.name());
            JsonNode solvable = response.path("FailedNodes").path(node.name());
            if (acceptedNodeNames.contains(node.name())) {
                fitting.add(node);
            } else if (unresolvable.isTextual()) {
                rejected.put(node, Reason.unresolvable(unresolvable.asText()));
            } else {
                rejected.put(
                        node, Reason.resolvableByPreemption(solvable.asText("node(s) were rejected by an extender")));
            }
        }
        return fitting;
    }

    private Set<String> nodeNames(JsonNode response) {
        Set<String> names = new HashSet<>();
        if (settings.nodeCacheCapable()) {
            response.path("NodeNames").forEach(name -> names.add(name.asText()));
        } else {
            response.path("Nodes")
                    .path("items")
                    .forEach(
                            node -> names.add(node.path("metadata").path("name").asText()));
        }
        return names;
    }

    /** Returns the extender's weighted scores. A failed call does not affect the ranking. */
    public long[] prioritize(PodInfo pod, List<NodeInfo> nodes) {
        if (settings.prioritizeVerb().isEmpty() || !isInterested(pod)) {
            return new long[nodes.size()];
        }
        Map<String, Long> scores = new HashMap<>();
        try {
            send(settings.prioritizeVerb(), extenderArgs(pod, nodes))
                    .forEach(each -> scores.put(
                            each.path("Host").asText(), each.path("Score").asLong()));
        } catch (SchedulingException e) {
            return new long[nodes.size()];
        }
        return ScorePlugin.scoreEach(
                nodes, node -> scores.getOrDefault(node.name(), 0L) * SCORE_SCALE_FACTOR * settings.weight());
    }

    public boolean isBinderFor(PodInfo pod) {
        return !settings.bindVerb().isEmpty() && isInterested(pod);
    }

    /** Delegates the binding to the extender. */
    public void bind(Pod pod, String node) {
        ObjectMeta meta = pod.getMetadata();
        JsonNode response = send(
                settings.bindVerb(),
                JSON_MAPPER
                        .createObjectNode()
                        .put("PodName", meta.getName())
                        .put("PodNamespace", meta.getNamespace())
                        .put("PodUID", meta.getUid())
                        .put("Node", node));
        if (!response.path("Error").asText("").isEmpty()) {
            throw new SchedulingException(describeEndpoint(settings.bindVerb()) + ": "
                    + response.path("Error").asText());
        }
    }

    private ObjectNode extenderArgs(PodInfo pod, List<NodeInfo> nodes) {
        ObjectNode request = JSON_MAPPER.createObjectNode();
        request.set("Pod", JSON_MAPPER.valueToTree(pod.pod()));
        if (settings.nodeCacheCapable()) {
            request.putNull("Nodes");
            ArrayNode names = request.putArray("NodeNames");
            nodes.forEach(node -> names.add(node.name()));
        } else {
            ObjectNode list = request.putObject("Nodes").put("apiVersion", "v1").put("kind", "NodeList");
            list.putObject("metadata");
            ArrayNode items = list.putArray("items");
            nodes.forEach(node -> items.add(JSON_MAPPER.<JsonNode>valueToTree(node.node())));
            request.putNull("NodeNames");
        }
        return request;
    }

    private String describeEndpoint(String verb) {
        return "extender " + settings.urlPrefix().resolve(verb);
    }

    private JsonNode send(String verb, ObjectNode query) {
        try {
            HttpRequest request = HttpRequest.newBuilder(settings.urlPrefix().resolve(verb))
                    .timeout(settings.timeout())
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(JSON_MAPPER.writeValueAsBytes(query)))
                    .build();
            HttpResponse<byte[]> response = httpClient.send(request, HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() != 200) {
                throw new SchedulingException(describeEndpoint(verb) + " responded with " + response.statusCode());
            }
            return JSON_MAPPER.readTree(response.body());
        } catch (JsonProcessingException e) {
            throw new SchedulingException(describeEndpoint(verb) + " did not respond with JSON");
        } catch (IOException e) {
            throw new SchedulingException(describeEndpoint(verb) + " did not respond: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SchedulingException(describeEndpoint(verb) + ": interrupted");
        }
    }
}
