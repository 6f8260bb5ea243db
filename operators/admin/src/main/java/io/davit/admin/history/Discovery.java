package io.davit.admin.history;

import io.davit.admin.client.ClientException;
import io.davit.admin.client.RawApiClient;
import io.davit.admin.client.RawApiClient.ApiResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Resolves a resource name through API discovery. If several groups match, the first wins, as in kubectl.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/kubernetes-api/#aggregated-discovery">Aggregated
 *     discovery</a>
 */
final class Discovery {

    private static final String AGGREGATED_DISCOVERY_MEDIA_TYPE =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    private final RawApiClient api;
    private final ResourceNameMatcher matcher;
    private @Nullable DiscoveredResource bestMatch;
    private int bestRank = ResourceNameMatcher.NO_MATCH_RANK;

    private Discovery(RawApiClient api, String requested) {
        this.api = api;
        this.matcher = new ResourceNameMatcher(requested);
    }

    static DiscoveredResource resolveResource(RawApiClient api, String requested) {
        Discovery discovery = new Discovery(api, requested);
        discovery.scanDiscoveryDocument("/api");
        discovery.scanDiscoveryDocument("/apis");
        DiscoveredResource resource = discovery.bestMatch;
        if (resource == null) {
            throw new ClientException("the server doesn't have a resource type \"" + requested + "\"");
        }
        return resource;
    }

    private void scanDiscoveryDocument(String path) {
        ApiResponse response = api.get(path, AGGREGATED_DISCOVERY_MEDIA_TYPE);
        if (!response.isOk()) {
            throw new ClientException("API discovery on " + api.server() + " failed: " + response.message());
        }
        for (JsonNode group : response.body().path("items")) {
            String name = group.path("metadata").path("name").asString("");
            for (JsonNode version : group.path("versions")) {
                for (JsonNode resource : version.path("resources")) {
                    updateBestMatch(name, version.path("version").asString(""), resource);
                }
            }
        }
    }

    private void updateBestMatch(String group, String version, JsonNode resource) {
        if (!matcher.matchesGroupVersion(group, version)) {
            return;
        }
        int rank = rank(resource);
        if (rank < bestRank) {
            bestRank = rank;
            bestMatch = new DiscoveredResource(
                    group,
                    version,
                    resource.path("resource").asString(""),
                    resource.path("responseKind").path("kind").asString(""),
                    resource.path("scope").asString("").equals("Namespaced"));
        }
    }

    private int rank(JsonNode resource) {
        List<String> shortNames = new ArrayList<>();
        resource.path("shortNames").forEach(name -> shortNames.add(name.asString("")));
        return matcher.rank(
                resource.path("resource").asString(""),
                resource.path("singularResource").asString(""),
                resource.path("responseKind").path("kind").asString(""),
                shortNames);
    }
}
