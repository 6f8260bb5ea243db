package io.davit.admin.history;

import io.davit.admin.client.ClientException;
import io.davit.admin.client.RawApiClient;
import io.davit.admin.client.RawApiClient.Answer;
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

    private static final String ACCEPT = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    private final RawApiClient api;
    private final ResourceNameMatcher word;
    private @Nullable DiscoveredResource best;
    private int bestRank = ResourceNameMatcher.NO_MATCH;

    private Discovery(RawApiClient api, String asked) {
        this.api = api;
        this.word = new ResourceNameMatcher(asked);
    }

    static DiscoveredResource find(RawApiClient api, String asked) {
        Discovery discovery = new Discovery(api, asked);
        discovery.read("/api");
        discovery.read("/apis");
        DiscoveredResource found = discovery.best;
        if (found == null) {
            throw new ClientException("the server doesn't have a resource type \"" + asked + "\"");
        }
        return found;
    }

    private void read(String path) {
        Answer answer = api.get(path, ACCEPT);
        if (!answer.ok()) {
            throw new ClientException("API discovery on " + api.server() + " failed: " + answer.message());
        }
        for (JsonNode group : answer.body().path("items")) {
            String name = group.path("metadata").path("name").asString("");
            for (JsonNode version : group.path("versions")) {
                for (JsonNode resource : version.path("resources")) {
                    consider(name, version.path("version").asString(""), resource);
                }
            }
        }
    }

    private void consider(String group, String version, JsonNode resource) {
        if (!word.allows(group, version)) {
            return;
        }
        int rank = rank(resource);
        if (rank < bestRank) {
            bestRank = rank;
            best = new DiscoveredResource(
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
        return word.rank(
                resource.path("resource").asString(""),
                resource.path("singularResource").asString(""),
                resource.path("responseKind").path("kind").asString(""),
                shortNames);
    }
}
