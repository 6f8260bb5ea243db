package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.ResourceFilter;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.davit.locations.BackupException;
import io.davit.model.error.ApiException;
import io.davit.model.internal.FinishedTasksAnnotation;
import io.davit.model.json.Json;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the filters, namespace mapping and conflict policies of a Restore to objects.
 *
 * @param namespaces empty for all
 * @param objects such as {@code deployments.apps/shop/web}; empty for all
 * @param statusResources the resources whose status is restored
 * @param reusedPvs the names of the PVs that the user has asked for, or {@code *}
 */
record RestoreFilter(
        Set<String> namespaces,
        Set<String> objects,
        Map<String, String> namespaceMapping,
        @Nullable LabelSelector selector,
        ResourceFilter resourceFilter,
        ConflictPolicy defaultConflictPolicy,
        Map<String, ConflictPolicy> conflictPolicies,
        Set<String> statusResources,
        Set<String> reusedPvs,
        Restore.Stages stages) {

    private static final String NAMESPACES_RESOURCE = "namespaces";
    private static final String DAVIT_GROUP = "davit.io";
    private static final Set<String> NEVER_RECREATED_RESOURCES = Set.of(
            NAMESPACES_RESOURCE,
            "persistentvolumes",
            "persistentvolumeclaims",
            "customresourcedefinitions.apiextensions.k8s.io",
            // Deleting these would invalidate pods' tokens and could revoke the restore's own permissions.
            "serviceaccounts",
            "roles.rbac.authorization.k8s.io",
            "rolebindings.rbac.authorization.k8s.io",
            "clusterroles.rbac.authorization.k8s.io",
            "clusterrolebindings.rbac.authorization.k8s.io");

    static RestoreFilter of(Restore.Spec spec) {
        return new RestoreFilter(
                Set.copyOf(Objects.requireNonNullElse(spec.namespaces(), List.of())),
                Set.copyOf(Objects.requireNonNullElse(spec.objects(), List.of())),
                Objects.requireNonNullElse(spec.namespaceMapping(), Map.of()),
                spec.selector(),
                ResourceFilter.of(spec.resources(), spec.excludedResources()),
                Objects.requireNonNullElse(spec.conflictPolicy(), ConflictPolicy.Skip),
                Objects.requireNonNullElse(spec.conflictPolicies(), Map.of()),
                Set.copyOf(Objects.requireNonNullElse(spec.statusOf(), List.of())),
                Set.copyOf(Objects.requireNonNullElse(spec.reusePersistentVolumes(), List.of())),
                Objects.requireNonNullElse(spec.stages(), new Restore.Stages(null, null, false, null, null)));
    }

    /** Returns whether the user has asked for a PV, whatever has become of its disk. */
    boolean reuses(String pvName) {
        return reusedPvs.contains("*")
                || reusedPvs.contains(pvName)
                || objects.contains(VolumeBinding.PVS_RESOURCE + "/" + pvName);
    }

    List<String> prerequisites() {
        return Objects.requireNonNullElse(stages.prerequisites(), List.of());
    }

    List<String> coveredVolumes() {
        return Objects.requireNonNullElse(stages.coveredVolumes(), List.of());
    }

    /** Returns a filter for only these resources, with the same exclusions. */
    RestoreFilter withResources(String... resources) {
        return new RestoreFilter(
                namespaces,
                objects,
                namespaceMapping,
                selector,
                new ResourceFilter(List.of(resources), resourceFilter.excluded()),
                defaultConflictPolicy,
                conflictPolicies,
                statusResources,
                reusedPvs,
                stages);
    }

    /** Returns whether an object's status is restored. An operator cannot compute the result of a finished task again. */
    boolean includesStatus(String resource, JsonNode object) {
        return statusResources.contains(resource)
                || object.at("/metadata/annotations")
                        .propertyStream()
                        .filter(each -> each.getKey().endsWith(FinishedTasksAnnotation.SUFFIX))
                        .anyMatch(each -> needsStatus(each.getValue().asText()));
    }

    private static boolean needsStatus(String finishedTasks) {
        try {
            return Json.parse(finishedTasks)
                    .path(FinishedTasksAnnotation.NEEDS_STATUS_FIELD)
                    .asBoolean(false);
        } catch (ApiException e) {
            return false;
        }
    }

    /** Returns whether any policy allows the loss of something that exists. */
    boolean overwrites() {
        return Stream.concat(Stream.of(defaultConflictPolicy), conflictPolicies.values().stream())
                .anyMatch(policy -> policy == ConflictPolicy.Update || policy == ConflictPolicy.Recreate);
    }

    /** Returns whether the policy allows the loss of what a volume or database holds. */
    boolean overwrites(DataPath data) {
        ConflictPolicy policy = dataConflictPolicy(data);
        return policy == ConflictPolicy.Recreate || (policy == ConflictPolicy.Update && !data.isVolume());
    }

    /** Returns the data that a later Restore brings back. */
    List<DataPath> deferredData() {
        return Stream.ofNullable(stages.deferredData())
                .flatMap(List::stream)
                .map(name -> DataPath.parse(name)
                        .orElseThrow(() -> new BackupException(
                                "Invalid",
                                "stages.deferredData: %s is not a name such as volumes/shop/data or commands/shop/orders"
                                        .formatted(name))))
                .toList();
    }

    /**
     * Returns whether the object's path matches the filters.
     *
     * <p>Backups and similar resources are excluded if namespaces are specified, because the admission policies would
     * check the operator's permissions instead of the user's.
     */
    boolean includes(ObjectPath object) {
        return resourceFilter.includes(object.resource())
                && !resourceFilter.excluded().contains(object.toString())
                && (objects.isEmpty() || objects.contains(object.toString()))
                && (namespaces.isEmpty()
                        || (namespaces.contains(namespaceOf(object))
                                && !object.group().equals(DAVIT_GROUP)));
    }

    /**
     * Returns whether application data is restored. With a selector, only the data of matching PVCs is.
     *
     * @param restored the display names of all objects being restored
     */
    boolean includes(DataPath data, Set<String> restored) {
        boolean pvcRestored = data.kind().equals(DataPath.VOLUMES_KIND)
                && restored.contains("persistentvolumeclaims/" + data.namespace() + "/" + data.name());
        return resourceFilter.includes(data.kind())
                && !resourceFilter.excluded().contains(data.toString())
                && (objects.isEmpty() || pvcRestored || objects.contains(data.toString()))
                && (namespaces.isEmpty() || namespaces.contains(data.namespace()))
                && (selector == null || pvcRestored);
    }

    boolean matchesLabels(JsonNode object) {
        Map<String, String> labels = new HashMap<>();
        object.path("metadata")
                .path("labels")
                .properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
        return selector == null || LabelSelectors.matches(selector, labels);
    }

    /** Returns the namespace of an object, or the name of a Namespace; empty for other cluster-scoped objects. */
    static String namespaceOf(ObjectPath object) {
        return object.resource().equals(NAMESPACES_RESOURCE)
                ? object.name()
                : Objects.requireNonNullElse(object.namespace(), "");
    }

    /** Returns the path that an object is restored to. */
    ObjectPath targetPath(ObjectPath object) {
        return object.resource().equals(NAMESPACES_RESOURCE)
                ? object.withName(targetNamespace(object.name()))
                : object.namespace() == null ? object : object.withNamespace(targetNamespace(object.namespace()));
    }

    DataPath targetPath(DataPath data) {
        return new DataPath(data.kind(), targetNamespace(data.namespace()), data.name());
    }

    String targetNamespace(String namespace) {
        return namespaceMapping.getOrDefault(namespace, namespace);
    }

    /**
     * Returns the policy for application data. Data in use is overwritten only if a policy names it explicitly.
     */
    ConflictPolicy dataConflictPolicy(DataPath data) {
        return conflictPolicies.getOrDefault(
                data.toString(), conflictPolicies.getOrDefault(data.kind(), ConflictPolicy.Skip));
    }

    /**
     * Returns the policy for a resource. Objects whose deletion would cascade are updated instead of recreated.
     *
     * @param resource such as {@code deployments.apps}
     */
    ConflictPolicy objectConflictPolicy(String resource) {
        ConflictPolicy policy = conflictPolicies.getOrDefault(resource, defaultConflictPolicy);
        return policy == ConflictPolicy.Recreate && NEVER_RECREATED_RESOURCES.contains(resource)
                ? ConflictPolicy.Update
                : policy;
    }
}
