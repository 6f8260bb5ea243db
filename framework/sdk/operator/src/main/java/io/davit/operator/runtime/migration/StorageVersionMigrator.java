package io.davit.operator.runtime.migration;

import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionSpec;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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
 * status.storedVersions}. An interrupted migration starts over. It also moves the {@code managedFields} of
 * the migrated versions, and of those that are no longer served.
 *
 * @param crdNames the names of the CRDs
 * @see <a href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/#upgrade-existing-objects-to-a-new-stored-version">Upgrade
 *     existing objects to a new stored version</a>
 */
public record StorageVersionMigrator(Set<String> crdNames) implements Controller {

    private static final Logger LOG = LoggerFactory.getLogger(StorageVersionMigrator.class);
    private static final String MERGE_PATCH_MEDIA_TYPE = "application/merge-patch+json";
    private static final int MAX_CONFLICT_ATTEMPTS = 5;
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
            migrate(cluster.api(), crd);
            cleanedGenerations.put(key.name(), crd.getMetadata().getGeneration());
            return Result.requeueAfter(RESYNC_PERIOD);
        };
    }

    private static boolean hasOldStoredVersions(CustomResourceDefinition crd) {
        return crd.getStatus().getStoredVersions().size() > 1;
    }

    private static void migrate(ClusterClient api, CustomResourceDefinition crd) {
        String name = crd.getMetadata().getName();
        String storage = crd.getSpec().getVersions().stream()
                .filter(CustomResourceDefinitionVersion::getStorage)
                .findFirst()
                .orElseThrow()
                .getName();
        Kind<PartialObjectMetadata> kind = servedKind(crd);
        Set<String> retained = crd.getSpec().getVersions().stream()
                .filter(version -> version.getServed()
                        && !crd.getStatus().getStoredVersions().contains(version.getName()))
                .map(version -> crd.getSpec().getGroup() + "/" + version.getName())
                .collect(Collectors.toSet());
        int count = rewriteAll(
                api, kind, new ManagedFieldsVersions(retained, kind.apiVersion()), hasOldStoredVersions(crd));
        if (!hasOldStoredVersions(crd)) {
            return;
        }
        // The precondition proves that the storage version was the same throughout.
        api.send(
                "PATCH",
                Kind.of(crd).path(null, name) + "/status",
                MERGE_PATCH_MEDIA_TYPE,
                Map.of(
                        "metadata", Map.of("resourceVersion", crd.getMetadata().getResourceVersion()),
                        "status", Map.of("storedVersions", List.of(storage))));
        LOG.info("Migrated {} {} to the storage version {}", count, name, storage);
    }

    /** An empty patch changes no field, but makes the API server store the object again if its encoding differs. */
    private static void rewrite(ClusterClient api, String path, ManagedFieldsVersions versions) {
        for (int attempt = 1; ; attempt++) {
            ObjectMeta live = api.send("PATCH", path, MERGE_PATCH_MEDIA_TYPE, Map.of(), GenericKubernetesResource.class)
                    .getMetadata();
            try {
                versions.migrate(live.getManagedFields())
                        .ifPresent(entries -> api.send(
                                "PATCH",
                                path,
                                MERGE_PATCH_MEDIA_TYPE,
                                Map.of(
                                        "metadata",
                                        Map.of(
                                                "resourceVersion",
                                                live.getResourceVersion(),
                                                "managedFields",
                                                entries))));
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != 409 || attempt == MAX_CONFLICT_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** @param everyObject false to skip the objects whose managed fields are up to date */
    private static int rewriteAll(
            ClusterClient api, Kind<PartialObjectMetadata> kind, ManagedFieldsVersions versions, boolean everyObject) {
        // The list completes first, because its continue token could expire during the writes.
        List<Key> keys = api.list(kind.path(null), kind.type()).stream()
                .filter(each -> everyObject
                        || versions.migrate(each.getMetadata().getManagedFields())
                                .isPresent())
                .map(Key::of)
                .toList();
        List<String> failures = new ArrayList<>();
        for (Key key : keys) {
            try {
                rewrite(api, kind.path(key.namespace(), key.name()), versions);
            } catch (KubernetesClientException e) {
                if (e.getStatus() == null) {
                    throw e;
                }
                StatusDetails details = e.getStatus().getDetails();
                boolean deleted =
                        e.getCode() == 404 && details != null && key.name().equals(details.getName());
                if (!deleted) {
                    failures.add(key + ": " + e.getMessage());
                }
            }
        }
        if (!failures.isEmpty()) {
            throw new IllegalStateException("%d of %d %s could not be migrated, such as %s"
                    .formatted(failures.size(), keys.size(), kind.plural(), failures.getFirst()));
        }
        return keys.size();
    }

    private static Kind<PartialObjectMetadata> servedKind(CustomResourceDefinition crd) {
        CustomResourceDefinitionSpec spec = crd.getSpec();
        String version = spec.getVersions().stream()
                .filter(CustomResourceDefinitionVersion::getServed)
                .max(Comparator.comparing(CustomResourceDefinitionVersion::getStorage))
                .orElseThrow(() -> new IllegalStateException(crd.getMetadata().getName() + " serves no version"))
                .getName();
        return new Kind<>(
                PartialObjectMetadata.class,
                spec.getGroup() + "/" + version,
                spec.getNames().getKind(),
                spec.getNames().getPlural(),
                spec.getScope().equals("Namespaced"));
    }
}
