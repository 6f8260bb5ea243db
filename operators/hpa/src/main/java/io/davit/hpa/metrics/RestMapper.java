package io.davit.hpa.metrics;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Maps kinds to resources, like a RESTMapper. */
public final class RestMapper {

    private final ClusterClient api;
    private final Map<String, String> pluralsByKind = new ConcurrentHashMap<>();

    public RestMapper(ClusterClient api) {
        this.api = api;
    }

    /** Returns the API path of an object. */
    public String objectPath(String apiVersion, String kind, String namespace, String name) {
        return basePath(apiVersion) + "/namespaces/" + namespace + "/" + resolvePlural(apiVersion, kind) + "/" + name;
    }

    /** Returns the group-qualified resource name, such as {@code deployments.apps}. */
    String groupResource(String apiVersion, String kind) {
        int slash = apiVersion.indexOf('/');
        String plural = resolvePlural(apiVersion, kind);
        return slash < 0 ? plural : plural + "." + apiVersion.substring(0, slash);
    }

    private static String basePath(String apiVersion) {
        return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
    }

    private String resolvePlural(String apiVersion, String kind) {
        String id = apiVersion + "/" + kind;
        String found = pluralsByKind.get(id);
        if (found == null) {
            found = api.read(basePath(apiVersion), JsonNode.class)
                    .path("resources")
                    .valueStream()
                    .filter(each -> each.path("kind").asText().equals(kind)
                            && !each.path("name").asText().contains("/"))
                    .map(each -> each.path("name").asText())
                    .findFirst()
                    .orElseThrow(() -> new KubernetesClientException(
                            "no matches for kind \"" + kind + "\" in version \"" + apiVersion + "\""));
            pluralsByKind.put(id, found);
        }
        return found;
    }
}
