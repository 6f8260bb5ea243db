package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Switches a workload from {@code RollingUpdate} to another strategy. The API server defaults {@code rollingUpdate} and forbids it for other
 * strategies, and server-side apply cannot remove a field that the operator never set.
 */
final class UpdateStrategyPatcher {

    private static final int MAX_ATTEMPTS = 5;

    private UpdateStrategyPatcher() {}

    /** The name of the strategy's field in {@code spec}, if the leftover default is the only reason for the rejection. */
    static Optional<String> findStrategyField(KubernetesClientException rejection, Manifest manifest) {
        List<StatusCause> causes = Recreation.invalidFieldCauses(rejection);
        return Stream.of("strategy", "updateStrategy")
                .filter(field -> !causes.isEmpty()
                        && causes.stream()
                                .allMatch(cause -> cause.getField().equals("spec." + field + ".rollingUpdate")))
                .filter(field -> {
                    JsonNode strategy = manifest.tree().path("spec").path(field);
                    return strategy.has("type") && !strategy.has("rollingUpdate");
                })
                .findFirst();
    }

    /** Patches only the strategy, so that no rollout starts with the old one. */
    static void patchStrategy(ApiClient api, HasMetadata live, String field, Manifest manifest, String operator) {
        String manager = operator + "-switch";
        String path =
                Kind.of(live).path(manifest.key().namespace(), manifest.key().name());
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").put("uid", live.getMetadata().getUid());
        patch.putObject("spec")
                .putObject(field)
                .putNull("rollingUpdate")
                .set("type", manifest.tree().path("spec").path(field).path("type"));
        JsonNode changed = api.send(
                "PATCH", path + "?fieldManager=" + manager, "application/merge-patch+json", patch, JsonNode.class);
        for (int attempt = 1; ; attempt++) {
            try {
                removeFieldManager(api, path, changed, manager);
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != 422 || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                changed = api.read(path, "application/json", JsonNode.class);
            }
        }
    }

    /** Removes the patch's entry from the managed fields. As a co-owner it would keep the strategy when a later apply omits it. */
    private static void removeFieldManager(ApiClient api, String path, JsonNode object, String manager) {
        JsonNode entries = object.at("/metadata/managedFields");
        for (int i = 0; i < entries.size(); i++) {
            if (entries.path(i).path("manager").asText().equals(manager)) {
                String entry = "/metadata/managedFields/" + i;
                ArrayNode patch = JsonNodeFactory.instance.arrayNode();
                patch.addObject()
                        .put("op", "test")
                        .put("path", entry + "/manager")
                        .put("value", manager);
                patch.addObject().put("op", "remove").put("path", entry);
                api.sendIgnoringResponse("PATCH", path, "application/json-patch+json", patch);
            }
        }
    }
}
