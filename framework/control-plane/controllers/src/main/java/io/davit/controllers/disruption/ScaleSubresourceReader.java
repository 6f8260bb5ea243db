package io.davit.controllers.disruption;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the desired replicas of custom resources from their scale subresource.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#scale-subresource">Scale
 *     subresource</a>
 */
record ScaleSubresourceReader(ClusterClient api) {

    /** Returns the owner's desired replicas; empty if it no longer exists. */
    Optional<Integer> readDesiredReplicas(String namespace, OwnerReference owner)
            throws ExpectedScaleResolver.UnknownScaleException {
        String version = (owner.getApiVersion().contains("/") ? "/apis/" : "/api/") + owner.getApiVersion();
        Map<String, String> kinds = new TreeMap<>();
        discoverResources(version, owner)
                .path("resources")
                .forEach(each ->
                        kinds.put(each.path("name").asText(), each.path("kind").asText()));
        String resource = kinds.keySet().stream()
                .filter(name -> owner.getKind().equals(kinds.get(name)) && kinds.containsKey(name + "/scale"))
                .findFirst()
                .orElseThrow(() -> new ExpectedScaleResolver.UnknownScaleException(
                        owner.getKind() + " does not implement the scale subresource"));
        try {
            JsonNode scale =
                    read("%s/namespaces/%s/%s/%s/scale".formatted(version, namespace, resource, owner.getName()));
            return scale.at("/metadata/uid").asText().equals(owner.getUid())
                    ? Optional.of(scale.at("/spec/replicas").asInt())
                    : Optional.empty();
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private JsonNode discoverResources(String version, OwnerReference owner)
            throws ExpectedScaleResolver.UnknownScaleException {
        try {
            return read(version);
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                throw new ExpectedScaleResolver.UnknownScaleException("the server has no " + owner.getApiVersion());
            }
            throw e;
        }
    }

    private JsonNode read(String path) {
        return api.read(path, JsonNode.class);
    }
}
