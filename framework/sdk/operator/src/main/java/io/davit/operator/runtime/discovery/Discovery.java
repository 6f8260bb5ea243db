package io.davit.operator.runtime.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The API resources that a server offers.
 *
 * @param resources each resource in its preferred version
 * @param failedGroupVersions the groups whose discovery failed, with the reason
 * @param resourcesInAllVersions each resource in every served version
 * @see <a href="https://kubernetes.io/docs/concepts/overview/kubernetes-api/#aggregated-discovery">Aggregated
 *     discovery</a>
 */
public record Discovery(
        List<ServerResource> resources,
        Map<String, String> failedGroupVersions,
        List<ServerResource> resourcesInAllVersions) {

    /** Before 1.30, Kubernetes serves the same document as v2beta1. */
    public static final String ACCEPT_HEADER = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,"
            + "application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json";

    /** Creates a result in which each resource has one version. */
    public Discovery(List<ServerResource> resources, Map<String, String> failed) {
        this(resources, failed, resources);
    }

    /** Fails unless a response to {@link #ACCEPT_HEADER} has this kind: a legacy document would read as a server without resources. */
    public static void requireAggregated(String kind) {
        if (!kind.equals("APIGroupDiscoveryList")) {
            throw new IllegalStateException(
                    "the API server does not serve aggregated discovery: use Kubernetes 1.29 or later");
        }
    }

    /** Sends a GET request. */
    @FunctionalInterface
    public interface JsonFetcher {
        JsonNode read(String path, String accept, Class<JsonNode> response);
    }

    public static Discovery read(JsonFetcher api) {
        Map<String, ServerResource> preferredResources = new LinkedHashMap<>();
        List<ServerResource> allVersions = new ArrayList<>();
        Map<String, String> failed = new LinkedHashMap<>();
        for (String root : List.of("/api", "/apis")) {
            JsonNode document = api.read(root, ACCEPT_HEADER, JsonNode.class);
            requireAggregated(document.path("kind").asText());
            for (JsonNode group : document.path("items")) {
                String name = group.path("metadata").path("name").asText("");
                for (JsonNode version : group.path("versions")) {
                    if (version.path("freshness").asText("Current").equals("Stale")) {
                        failed.put(name + "/" + version.path("version").asText(), "stale GroupVersion discovery");
                    }
                    version.path("resources").forEach(resource -> {
                        ServerResource read =
                                parseResource(name, version.path("version").asText(), resource);
                        preferredResources.putIfAbsent(read.groupResource(), read);
                        allVersions.add(read);
                    });
                }
            }
        }
        return new Discovery(List.copyOf(preferredResources.values()), failed, List.copyOf(allVersions));
    }

    private static ServerResource parseResource(String group, String version, JsonNode resource) {
        Set<String> verbs = new HashSet<>();
        resource.path("verbs").forEach(verb -> verbs.add(verb.asText()));
        return new ServerResource(
                group,
                version,
                resource.path("resource").asText(),
                resource.path("responseKind").path("kind").asText(),
                resource.path("scope").asText().equals("Namespaced"),
                verbs);
    }

    /** Returns the resources that can be watched and whose objects can be deleted individually. */
    public List<ServerResource> deletableResources() {
        List<ServerResource> deletable = new ArrayList<>(resources);
        deletable.removeIf(resource -> !resource.supportsVerbs("delete", "list", "watch"));
        return deletable;
    }
}
