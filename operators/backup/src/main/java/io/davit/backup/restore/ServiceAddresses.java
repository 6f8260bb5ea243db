package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps the cluster IPs and node ports of a Service, except for those that the API server rejects as allocated or out of range. */
final class ServiceAddresses {

    private static final String NODE_PORT_FIELD = "nodePort";
    private static final String HEALTH_CHECK_NODE_PORT_FIELD = "healthCheckNodePort";
    private static final String CLUSTER_IP_FIELD = "clusterIP";

    private ServiceAddresses() {}

    /**
     * Removes the rejected values, so that the API server allocates others.
     *
     * @return whether the Service has changed
     */
    static boolean removeRejectedAddresses(ObjectNode service, KubernetesClientException rejection) {
        ObjectNode spec = service.withObject("/spec");
        ObjectNode before = spec.deepCopy();
        // Kubernetes reports this one as an internal error, without a field.
        if (String.valueOf(rejection.getMessage()).contains("HealthCheck NodePort")) {
            spec.remove(HEALTH_CHECK_NODE_PORT_FIELD);
        }
        for (String field : rejectedFields(rejection)) {
            for (int i = 0; i < spec.path("ports").size(); i++) {
                if (field.equals("spec.ports[%d].nodePort".formatted(i))
                        && spec.path("ports").get(i) instanceof ObjectNode port) {
                    port.remove(NODE_PORT_FIELD);
                }
            }
            if (field.equals("spec." + HEALTH_CHECK_NODE_PORT_FIELD)) {
                spec.remove(HEALTH_CHECK_NODE_PORT_FIELD);
            }
            if (field.startsWith("spec.clusterIP") || field.startsWith("spec.ipFamilies")) {
                ServerPopulatedFields.removeClusterIps(spec);
            }
            if (field.startsWith("spec.ipFamilies")) {
                spec.remove("ipFamilies");
            }
        }
        return !spec.equals(before);
    }

    private static List<String> rejectedFields(KubernetesClientException rejection) {
        return Optional.ofNullable(rejection.getStatus())
                .map(Status::getDetails)
                .map(details -> details.getCauses().stream()
                        .map(StatusCause::getField)
                        .map(String::valueOf)
                        .toList())
                .orElse(List.of());
    }

    /** Describes each node port in the backup that the Service no longer has. */
    static List<String> describeChangedPorts(JsonNode backup, JsonNode service) {
        List<String> changes = new ArrayList<>();
        for (JsonNode port : backup.at("/spec/ports")) {
            service.at("/spec/ports")
                    .valueStream()
                    .filter(other -> other.path("port").equals(port.path("port"))
                            && other.path("protocol").equals(port.path("protocol")))
                    .forEach(other ->
                            describeChange(NODE_PORT_FIELD, port, other).ifPresent(changes::add));
        }
        describeChange(HEALTH_CHECK_NODE_PORT_FIELD, backup.path("spec"), service.path("spec"))
                .ifPresent(changes::add);
        return changes;
    }

    /** Describes the cluster IP and IP families if they differ from the backup. */
    static List<String> describeChangedIps(JsonNode backup, JsonNode service) {
        List<String> changes = new ArrayList<>();
        describeChange(CLUSTER_IP_FIELD, backup.path("spec"), service.path("spec"))
                .ifPresent(changes::add);
        describeChange("ipFamilies", backup.path("spec"), service.path("spec")).ifPresent(changes::add);
        return changes;
    }

    private static Optional<String> describeChange(String field, JsonNode before, JsonNode now) {
        return before.has(field) && !before.get(field).equals(now.get(field))
                ? Optional.of("%s (%s, was %s)".formatted(field, format(now.path(field)), format(before.get(field))))
                : Optional.empty();
    }

    private static String format(JsonNode value) {
        return value.isArray() ? value.toString() : value.asText("unassigned");
    }
}
