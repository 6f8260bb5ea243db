package io.davit.diagnosis.tree;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.explain.ExplainServer;
import io.davit.operator.runtime.explain.ResourceReport;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks the pods of Davit operators about resources. It asks all, because leaders and shards change. */
public final class OperatorPods {

    private static final ObjectMapper MAPPER =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** @param pod without a namespace, the address of a standalone application's replica */
    public record PodReport(Key pod, ResourceReport report) {

        public String origin() {
            return (pod.namespace() == null ? "replica " : "Pod ") + pod;
        }
    }

    /** @param failures a line for each pod that could not be asked, or why none was found */
    public record Responses(List<PodReport> reports, List<String> failures) {}

    private final PodConnection connection;
    private final StandaloneReplicas replicas;
    private final Map<Key, Integer> portsByPod = new LinkedHashMap<>();
    private final List<String> searchFailures = new ArrayList<>();
    private final Map<Key, String> failuresByPod = new ConcurrentHashMap<>();

    /** @param namespace that of the operator; null to search all, or else the resource's */
    public OperatorPods(
            ClusterReader cluster,
            PodConnection connection,
            @Nullable String namespace,
            @Nullable String resourceNamespace) {
        this.connection = connection;
        boolean hasPods = cluster.findType("v1", "Pod").isPresent();
        this.replicas = new StandaloneReplicas(cluster.api(), MAPPER, hasPods);
        if (hasPods && !findPods(cluster, namespace) && namespace == null && resourceNamespace != null) {
            findPods(cluster, resourceNamespace);
        }
    }

    private boolean findPods(ClusterReader cluster, @Nullable String namespace) {
        try {
            for (HasMetadata pod : cluster.listMetadata(
                    cluster.coreType("Pod"), namespace, "labelSelector", ExplainServer.PORT_LABEL)) {
                String port = pod.getMetadata().getLabels().getOrDefault(ExplainServer.PORT_LABEL, "");
                if (port.matches("[0-9]{1,5}")) {
                    portsByPod.put(Key.of(pod), Integer.valueOf(port));
                }
            }
            return true;
        } catch (KubernetesClientException e) {
            searchFailures.add(
                    namespace == null
                            ? "cannot search all namespaces for the operator (%s); name its namespace with --operator-namespace"
                                    .formatted(ClusterReader.describe(e))
                            : "cannot list the pods in namespace %s: %s"
                                    .formatted(namespace, ClusterReader.describe(e)));
            return false;
        }
    }

    Responses ask(LiveObject resource) {
        return replicas.ask(resource).orElseGet(() -> askPods(resource));
    }

    private Responses askPods(LiveObject resource) {
        List<Key> pods = portsByPod.keySet().stream()
                .filter(pod -> !failuresByPod.containsKey(pod))
                .toList();
        List<PodReport> reports = ClusterReader.inParallel(pods, pod -> ask(pod, resource)).stream()
                .flatMap(List::stream)
                .toList();
        // Once the operator is known, only its other replicas may have had more to say.
        Stream<String> podFailures = failuresByPod.entrySet().stream()
                .filter(failed -> reports.isEmpty()
                        || reports.stream()
                                .anyMatch(each -> Objects.equals(
                                        each.pod().namespace(), failed.getKey().namespace())))
                .map(failed -> "cannot ask Pod %s: %s".formatted(failed.getKey(), failed.getValue()))
                .sorted();
        return new Responses(
                reports,
                Stream.concat(reports.isEmpty() ? searchFailures.stream() : Stream.empty(), podFailures)
                        .toList());
    }

    private List<PodReport> ask(Key pod, LiveObject resource) {
        String request = "GET " + ExplainServer.path(resource.key(), resource.uid()) + " HTTP/1.0\r\n\r\n";
        try {
            byte[] response = connection.exchange(
                    pod, portsByPod.getOrDefault(pod, 0), request.getBytes(StandardCharsets.US_ASCII));
            return parse(new String(response, StandardCharsets.UTF_8)).stream()
                    .map(report -> new PodReport(pod, report))
                    .toList();
        } catch (IOException | KubernetesClientException e) {
            failuresByPod.put(pod, String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    /** Any pod can have the label, so a response may be anything. */
    private static List<ResourceReport> parse(String response) throws IOException {
        String[] headAndBody = response.split("\r\n\r\n", 2);
        if (headAndBody.length < 2 || !headAndBody[0].startsWith("HTTP/1.1 200 ")) {
            throw new IOException(
                    response.isEmpty() ? "it does not respond on its explain port" : "it is not an operator");
        }
        try {
            List<ResourceReport> reports = new ArrayList<>();
            for (JsonNode each : MAPPER.readTree(headAndBody[1])) {
                if (each.isObject()) {
                    reports.add(MAPPER.treeToValue(each, ResourceReport.class));
                }
            }
            return reports;
        } catch (JsonProcessingException e) {
            throw new IOException("its response is not a report", e);
        }
    }
}
