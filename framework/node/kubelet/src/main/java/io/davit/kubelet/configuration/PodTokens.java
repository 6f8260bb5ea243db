package io.davit.kubelet.configuration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;

/** Requests service account tokens that are valid only while their pod exists. */
public final class PodTokens {

    private PodTokens() {}

    /** Returns the status of the TokenRequest. */
    public static JsonNode requestToken(ClusterClient api, Pod pod, ServiceAccountTokenProjection projection) {
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        request.put("apiVersion", "authentication.k8s.io/v1").put("kind", "TokenRequest");
        ObjectNode spec = request.putObject("spec");
        if (projection.getAudience() != null) {
            spec.putArray("audiences").add(projection.getAudience());
        }
        if (projection.getExpirationSeconds() != null) {
            spec.put("expirationSeconds", projection.getExpirationSeconds());
        }
        ObjectMeta meta = pod.getMetadata();
        spec.putObject("boundObjectRef")
                .put("apiVersion", "v1")
                .put("kind", "Pod")
                .put("name", meta.getName())
                .put("uid", meta.getUid());
        String path = "/api/v1/namespaces/" + meta.getNamespace() + "/serviceaccounts/"
                + pod.getSpec().getServiceAccountName() + "/token";
        return api.send("POST", path, "application/json", request, JsonNode.class)
                .path("status");
    }
}
