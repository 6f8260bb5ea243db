package io.davit.controllers.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;

/** Checks and removes the finalizers of terminating objects. */
final class Finalizers {

    private static final String APPLICATION_JSON = "application/json";

    private Finalizers() {}

    /** Returns whether the object is terminating and has this finalizer. */
    static boolean isTerminatingWithFinalizer(HasMetadata object, String finalizer) {
        return object.getMetadata().getDeletionTimestamp() != null
                && object.getMetadata().getFinalizers() != null
                && object.getMetadata().getFinalizers().contains(finalizer);
    }

    /** Removes a finalizer. A conflict is thrown: see {@link io.davit.controllers.workloads.ControllerClient#requeueOnConflict}. */
    static <T extends HasMetadata> void remove(Cluster cluster, T object, String finalizer) {
        ObjectMeta meta = object.getMetadata();
        String path = Kind.of(object).path(meta.getNamespace(), meta.getName());
        try {
            // Use a JSON tree, because the client's classes may lack the fields of a newer server.
            ObjectNode existing = cluster.api().read(path, ObjectNode.class);
            ObjectNode metadata = existing.withObject("metadata");
            if (!metadata.path("uid").asText().equals(meta.getUid())) {
                return;
            }
            ArrayNode left = JsonNodeFactory.instance.arrayNode();
            metadata.path("finalizers")
                    .valueStream()
                    .filter(each -> !each.asText().equals(finalizer))
                    .forEach(left::add);
            metadata.set("finalizers", left);
            cluster.api().send("PUT", path, APPLICATION_JSON, existing, JsonNode.class);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404) {
                throw e;
            }
        }
    }
}
