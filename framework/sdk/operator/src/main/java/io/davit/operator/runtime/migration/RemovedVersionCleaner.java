package io.davit.operator.runtime.migration;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.api.KubernetesJson;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Moves the {@code managedFields} that clients of a removed version have left behind. It runs at startup, because a
 * release with one version cannot know whether it follows a removal or is a rollback.
 *
 * @param resources such as {@code notes.v1.example.org}
 */
public record RemovedVersionCleaner(Set<String> resources, KubernetesJson json) implements Controller {
    private static final Duration RECHECK_PERIOD = Duration.ofMinutes(1);

    @Override
    public String name() {
        return "removed-version-cleaner";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        MetadataRewriter rewriter = new MetadataRewriter(cluster, json);
        resources.forEach(name -> cluster.enqueue(new Key(null, name)));
        return key -> {
            String[] parts = key.name().split("\\.", 3);
            ApiResource resource = new ApiResource(parts[2], parts[1], parts[0], "", true, Set.of());
            return clean(cluster.api(), rewriter, resource);
        };
    }

    private static Result clean(ClusterClient api, MetadataRewriter rewriter, ApiResource resource) {
        Map<String, Boolean> served = new HashMap<>();
        ManagedFieldsVersions versions = new ManagedFieldsVersions(
                entry -> served.computeIfAbsent(entry.getApiVersion(), version -> isServed(api, version, resource)),
                resource.apiVersion());
        rewriter.rewrite(
                resource,
                rewriter.select(
                        resource,
                        each -> versions.migrate(each.getManagedFields()).isPresent()),
                "managedFields",
                live -> versions.migrate(live.getMetadata().getManagedFields()));
        // This release's CRD may be installed after its pods.
        return served.containsValue(true) ? Result.requeueAfter(RECHECK_PERIOD) : Result.done();
    }

    private static boolean isServed(ClusterClient api, String apiVersion, ApiResource resource) {
        return api.read("/apis/" + resource.group(), JsonNode.class)
                        .path("versions")
                        .findValuesAsText("groupVersion")
                        .contains(apiVersion)
                && api.read("/apis/" + apiVersion, JsonNode.class)
                        .path("resources")
                        .findValuesAsText("name")
                        .contains(resource.plural());
    }
}
