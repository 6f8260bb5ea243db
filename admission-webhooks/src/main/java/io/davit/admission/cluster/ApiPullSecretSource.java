package io.davit.admission.cluster;

import io.davit.admission.registry.PullSecrets;
import io.davit.admission.registry.RegistryException;
import io.davit.model.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.JsonNode;

/** Gets pull secrets and ServiceAccounts when a registry asks for credentials, so that no Secret is cached. */
public record ApiPullSecretSource(ClusterReader cluster) implements PullSecrets.Source {

    @Override
    public JsonNode get(String namespace, String resource, String name) throws RegistryException {
        try {
            return cluster.get("/api/v1/namespaces/%s/%s/%s"
                    .formatted(URLEncoder.encode(namespace, StandardCharsets.UTF_8), resource, name));
        } catch (ClusterReader.RequestFailedException e) {
            if (e.isNotFound()) {
                return Json.object();
            }
            throw new RegistryException("the service %s get %s/%s in namespace %s"
                    .formatted(e.isForbidden() ? "may not" : "failed to", resource, name, namespace));
        }
    }
}
