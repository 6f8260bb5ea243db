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
import java.util.Objects;
import java.util.Set;

/**
 * Moves the {@code managedFields} that clients of a removed version have left behind. It runs at startup, because a
 * release with one version cannot know whether it follows a removal or is a rollback.
 *
 * <p>It covers the kinds that no {@link StorageVersionMigrator} does. If such a kind has several versions, it also points
 * owner references at the reconciled one, which both the next and the previous release serve.
 *
 * @param resources by the name of their CRD
 * @param namespaces empty for all. Each is retried separately.
 */
public record RemovedVersionCleaner(
        Map<String, ReconciledResource> resources, Set<String> namespaces, KubernetesJson json) implements Controller {
    private static final Duration RECHECK_PERIOD = Duration.ofMinutes(1);

    @Override
    public String name() {
        return "removed-version-cleaner";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        for (String name : resources.keySet()) {
            if (namespaces.isEmpty()) {
                cluster.enqueue(new Key(null, name));
            }
            namespaces.forEach(namespace -> cluster.enqueue(new Key(namespace, name)));
        }
        return key -> {
            ReconciledResource reconciled = Objects.requireNonNull(resources.get(key.name()));
            MetadataRewriter rewriter = new MetadataRewriter(cluster, json, key.namespace());
            Result result = moveManagedFields(cluster.api(), rewriter, reconciled);
            if (reconciled.servedApiVersions().size() > 1) {
                new OwnerReferenceMigration(reconciled.resource(), Set.of()).run(cluster.api(), rewriter);
            }
            return result;
        };
    }

    private static Result moveManagedFields(
            ClusterClient api, MetadataRewriter rewriter, ReconciledResource reconciled) {
        ApiResource resource = reconciled.resource();
        Map<String, Boolean> served = new HashMap<>();
        ManagedFieldsVersions versions = new ManagedFieldsVersions(
                entry -> reconciled.servedApiVersions().contains(entry.getApiVersion())
                        || served.computeIfAbsent(entry.getApiVersion(), version -> isServed(api, version, resource)),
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
