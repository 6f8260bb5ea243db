package io.davit.operator.runtime.migration;

import io.davit.operator.cache.Key;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.plan.VersionSchema;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.api.UnconvertedValue;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionSpec;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewrites the objects of a CRD in its storage version, and then removes all other versions from {@code
 * status.storedVersions}. An interrupted migration starts over. It also moves the {@code managedFields} and owner references of
 * the migrated versions, and of those that are no longer served.
 *
 * @param crdNames the names of the CRDs
 * @param convertedCrdNames those for which the application has a conversion
 * @see <a href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/#upgrade-existing-objects-to-a-new-stored-version">Upgrade
 *     existing objects to a new stored version</a>
 */
public record StorageVersionMigrator(Set<String> crdNames, Set<String> convertedCrdNames, KubernetesJson json)
        implements Controller {

    private static final Logger LOG = LoggerFactory.getLogger(StorageVersionMigrator.class);

    private static final Duration RESYNC_PERIOD = Duration.ofMinutes(5);

    /** API servers load a changed CRD asynchronously, and write the former version until then. */
    private static final Duration PROPAGATION_DELAY = Duration.ofSeconds(15);

    private record ObservedCrd(String resourceVersion, Instant firstObservedAt) {}

    @Override
    public String name() {
        return "storage-version-migrator";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Map<String, ObservedCrd> observed = new ConcurrentHashMap<>();
        Map<String, Long> cleanedGenerations = new ConcurrentHashMap<>();
        crdNames.forEach(name -> requireConversionAtStartup(cluster.api(), name));
        MetadataRewriter rewriter = new MetadataRewriter(cluster, json, null);
        crdNames.forEach(name -> cluster.enqueue(new Key(null, name)));
        return key -> {
            CustomResourceDefinition crd = cluster.api()
                    .get(CustomResourceDefinition.class, null, key.name())
                    .orElse(null);
            if (crd == null
                    || crd.getStatus() == null
                    || (!hasOldStoredVersions(crd)
                            && Objects.equals(
                                    cleanedGenerations.get(key.name()),
                                    crd.getMetadata().getGeneration()))) {
                return Result.requeueAfter(RESYNC_PERIOD);
            }
            ObservedCrd first = observed.merge(
                    key.name(),
                    new ObservedCrd(crd.getMetadata().getResourceVersion(), cluster.now()),
                    (before, now) -> before.resourceVersion().equals(now.resourceVersion()) ? before : now);
            Duration remaining =
                    Duration.between(cluster.now(), first.firstObservedAt().plus(PROPAGATION_DELAY));
            if (remaining.isPositive()) {
                return Result.requeueAfter(remaining);
            }
            requireConversion(crd);
            migrate(cluster.api(), rewriter, crd);
            cleanedGenerations.put(key.name(), crd.getMetadata().getGeneration());
            return Result.requeueAfter(RESYNC_PERIOD);
        };
    }

    private static boolean hasOldStoredVersions(CustomResourceDefinition crd) {
        return crd.getStatus().getStoredVersions().size() > 1;
    }

    /** Keeps the operators from starting, because each of their writes migrates an object too. */
    private void requireConversionAtStartup(ClusterClient api, String name) {
        try {
            api.get(CustomResourceDefinition.class, null, name)
                    .filter(crd -> crd.getStatus() != null)
                    .ifPresent(this::requireConversion);
        } catch (KubernetesClientException e) {
            // The migration reports a missing permission.
            if (e.getCode() != 403) {
                throw e;
            }
        }
    }

    /** Without a webhook, the API server would prune the fields that the storage version lacks. */
    private void requireConversion(CustomResourceDefinition crd) {
        if (VersionSchema.hasConversionWebhook(crd)) {
            return;
        }
        String name = crd.getMetadata().getName();
        VersionSchema storage = VersionSchema.ofStorageVersion(crd);
        List<String> lost = crd.getStatus().getStoredVersions().stream()
                .flatMap(version -> VersionSchema.find(crd, version).stream())
                .flatMap(version -> version.fieldsLostIn(storage).stream())
                .toList();
        if (!lost.isEmpty() || (hasOldStoredVersions(crd) && convertedCrdNames.contains(name))) {
            throw new IllegalStateException(
                    "%s is not migrated to %s, because its CRD has no conversion webhook%s; it needs a FieldConversion bean and io.davit:davit-webhook"
                            .formatted(name, storage.name(), lost.isEmpty() ? "" : " for " + String.join(", ", lost)));
        }
    }

    private static void migrate(ClusterClient api, MetadataRewriter rewriter, CustomResourceDefinition crd) {
        String name = crd.getMetadata().getName();
        String storage = VersionSchema.ofStorageVersion(crd).name();
        ApiResource resource = servedResource(crd);
        Set<String> retained = crd.getSpec().getVersions().stream()
                .filter(version -> version.getServed()
                        && !crd.getStatus().getStoredVersions().contains(version.getName()))
                .map(version -> crd.getSpec().getGroup() + "/" + version.getName())
                .collect(Collectors.toSet());
        ManagedFieldsVersions versions = new ManagedFieldsVersions(
                entry -> retained.contains(entry.getApiVersion()) || isManifestOfServedVersion(entry, crd),
                resource.apiVersion());
        List<Key> keys = rewriter.select(
                resource,
                each -> hasOldStoredVersions(crd)
                        || versions.migrate(each.getManagedFields()).isPresent());
        rewriter.rewrite(resource, keys, "managedFields", live -> {
            // Only the old version shows such a value, so it must not be removed yet.
            UnconvertedValue.findProblem(api.toTree(live))
                    .filter(problem -> hasOldStoredVersions(crd))
                    .ifPresent(problem -> {
                        throw new IllegalStateException(problem);
                    });
            return versions.migrate(live.getMetadata().getManagedFields());
        });
        if (hasOldStoredVersions(crd)
                || crd.getSpec().getVersions().stream().anyMatch(version -> !version.getServed())) {
            new OwnerReferenceMigration(resource, retained).run(api, rewriter);
        }
        if (!hasOldStoredVersions(crd)) {
            return;
        }
        // The precondition proves that the storage version was the same throughout.
        api.send(
                "PATCH",
                Kind.of(crd).path(null, name) + "/status",
                MetadataRewriter.MERGE_PATCH_MEDIA_TYPE,
                Map.of(
                        "metadata", Map.of("resourceVersion", crd.getMetadata().getResourceVersion()),
                        "status", Map.of("storedVersions", List.of(storage))));
        LOG.info("Migrated {} {} to the storage version {}", keys.size(), name, storage);
    }

    /** Such an entry names the fields of its own version. If it were moved, a renamed field could no longer be removed. */
    private static boolean isManifestOfServedVersion(ManagedFieldsEntry entry, CustomResourceDefinition crd) {
        return VersionSchema.hasConversionWebhook(crd)
                && "Apply".equals(entry.getOperation())
                && entry.getFieldsV1() != null
                && entry.getFieldsV1().getAdditionalProperties().containsKey("f:spec")
                && crd.getSpec().getVersions().stream()
                        .anyMatch(version ->
                                version.getServed() && entry.getApiVersion().endsWith("/" + version.getName()));
    }

    private static ApiResource servedResource(CustomResourceDefinition crd) {
        CustomResourceDefinitionSpec spec = crd.getSpec();
        String version = spec.getVersions().stream()
                .filter(CustomResourceDefinitionVersion::getServed)
                .max(Comparator.comparing(CustomResourceDefinitionVersion::getStorage))
                .orElseThrow(() -> new IllegalStateException(crd.getMetadata().getName() + " serves no version"))
                .getName();
        return new ApiResource(
                spec.getGroup(),
                version,
                spec.getNames().getPlural(),
                spec.getNames().getKind(),
                spec.getScope().equals("Namespaced"),
                Set.of());
    }
}
