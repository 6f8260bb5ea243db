package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.FieldDiff;
import io.davit.backup.content.NameLists;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.migration.Migration;
import io.davit.backup.migration.StorageClassMapping;
import io.davit.backup.restore.PlannedAction.Changes;
import io.davit.locations.BackupException;
import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Prepares the objects of a run for writing to the cluster and for comparison with live objects. */
final class ObjectPreparer {

    private static final int MAX_LISTED_NAMES = 5;

    private final RunReader runReader;
    private final RestoreFilter restoreFilter;
    private final ClusterObjectClient clusterObjects;
    private final NamespaceMapping namespaceMapping;
    private final Migration migration;

    ObjectPreparer(
            RunReader runReader, RestoreFilter restoreFilter, Migration migration, ClusterObjectClient clusterObjects) {
        this.migration = migration;
        this.runReader = runReader;
        this.restoreFilter = restoreFilter;
        this.clusterObjects = clusterObjects;
        this.namespaceMapping = new NamespaceMapping(restoreFilter.namespaceMapping());
    }

    /** Returns the object as it was backed up. */
    ObjectNode readOriginal(Entry entry) {
        return ObjectJson.read(entry.path(), runReader.read(entry));
    }

    /** Returns the object as if it had been backed up after its migration. */
    ObjectNode readMigrated(Entry entry) {
        return migrate(ObjectPath.parse(entry.path()).orElseThrow(), readOriginal(entry))
                .object();
    }

    /** @throws BackupException if a patch does not apply */
    Migration.Result migrate(ObjectPath sourcePath, ObjectNode original) {
        return migration.apply(sourcePath, original);
    }

    /** Describes a migration's effect on what is restored. */
    Changes describeChanges(ObjectPath sourcePath, ObjectNode original, Migration.Result result) {
        if (result.object().equals(original)) {
            return Changes.NONE;
        }
        String resource = sourcePath.resource();
        List<String> fields = FieldDiff.detailedDiff(
                restorableFields(resource, original),
                restorableFields(resource, result.object()),
                resource.equals("secrets"));
        List<String> warnings = new ArrayList<>(result.warnings());
        if (fields.isEmpty() && result.patched()) {
            warnings.add("its patches change only fields that are not restored");
        }
        boolean storageClass =
                (resource.equals(VolumeBinding.PVCS_RESOURCE) || resource.equals(VolumeBinding.PVS_RESOURCE))
                        && !StorageClassMapping.storageClassOf(original)
                                .equals(StorageClassMapping.storageClassOf(result.object()));
        return new Changes(fields, List.copyOf(warnings), storageClass);
    }

    /** Returns the fields that a restore sets, or tries to. */
    private ObjectNode restorableFields(String resource, ObjectNode object) {
        ObjectNode retained = object.deepCopy();
        sanitize(resource, retained);
        if (resource.equals("services")) {
            retained.set("spec", object.path("spec"));
        }
        if (resource.equals(VolumeBinding.PVCS_RESOURCE) && object.path("spec").has("volumeName")) {
            retained.withObject("/spec").set("volumeName", object.at("/spec/volumeName"));
        }
        if (object.path("metadata").has("ownerReferences")) {
            retained.withObject("/metadata").set("ownerReferences", object.at("/metadata/ownerReferences"));
        }
        return retained;
    }

    /**
     * Returns whether restoring a patched object would leave the live object as it is. A patch omits defaults, which
     * only the API server knows.
     */
    boolean matchesLiveAfterDefaulting(PlannedAction planned, ObjectNode existing) {
        try {
            ObjectNode body = prepare(planned, _ -> {});
            body.withObject("/metadata").set("resourceVersion", existing.at("/metadata/resourceVersion"));
            if (planned.sourcePath().resource().equals("services")) {
                ServerPopulatedFields.removeAddresses(body.withObject("/spec"));
            }
            ObjectNode one = clusterObjects.dryRunReplace(planned.targetPath(), body);
            ObjectNode other = existing.deepCopy();
            sanitize(planned.sourcePath().resource(), one);
            sanitize(planned.sourcePath().resource(), other);
            return one.equals(other);
        } catch (KubernetesClientException | BackupException e) {
            return false;
        }
    }

    /**
     * Returns the object in its target namespace, without server-populated fields. A Service keeps its addresses, which
     * may still be free.
     *
     * @param warnings receives warnings about references from a mapped object to the original
     */
    ObjectNode prepare(PlannedAction planned, Consumer<String> warnings) {
        ObjectNode object = readMigrated(planned.entry());
        String resource = planned.sourcePath().resource();
        // A Released PV keeps the UID in its claimRef: without it, the next PVC of that name would get its data.
        boolean released = resource.equals(VolumeBinding.PVS_RESOURCE) && VolumeBinding.isReleased(object);
        sanitize(resource, object);
        if (released || resource.equals("services")) {
            object.set("spec", readMigrated(planned.entry()).withObject("/spec"));
        }
        if (resource.equals(VolumeBinding.PVS_RESOURCE)
                && restoreFilter.reuses(planned.sourcePath().name())
                && !VolumeBinding.isRetained(object)) {
            object.withObject("/spec").put("persistentVolumeReclaimPolicy", "Retain");
            warnings.accept("has the reclaim policy Retain, because another cluster may still need its disk");
        }
        List<String> shared = mapNamespaces(planned.sourcePath(), object);
        if (!shared.isEmpty()) {
            warnings.accept("the copy of the Helm release omits what belongs to the original: "
                    + NameLists.abbreviate(shared, MAX_LISTED_NAMES));
        }
        List<String> references = restoreFilter.namespaceMapping().isEmpty()
                ? List.of()
                : namespaceMapping.findUnmappedReferences(resource, object);
        if (!references.isEmpty()) {
            warnings.accept(
                    "still refers to the original namespace in " + NameLists.abbreviate(references, MAX_LISTED_NAMES));
        }
        return object;
    }

    /**
     * Returns the fields that differ between the backup and a live object. Owner references and a PV's claimRef are
     * ignored.
     */
    List<String> diffAgainstLive(ObjectPath sourcePath, JsonNode backedUp, JsonNode existing) {
        ObjectNode one = backedUp.deepCopy();
        ObjectNode other = existing.deepCopy();
        sanitize(sourcePath.resource(), one);
        try {
            mapNamespaces(sourcePath, one);
        } catch (BackupException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
        sanitize(sourcePath.resource(), other);
        other.set("apiVersion", one.get("apiVersion"));
        if (sourcePath.resource().equals(VolumeBinding.PVCS_RESOURCE)) {
            SnapshotRestorer.keepExpandedStorageRequest(existing, one);
        }
        if (sourcePath.resource().equals(VolumeBinding.PVS_RESOURCE)) {
            one.withObject("/spec").remove("claimRef");
            other.withObject("/spec").remove("claimRef");
        }
        return FieldDiff.diff(one, other, sourcePath.resource().equals("secrets"));
    }

    private void sanitize(String resource, ObjectNode object) {
        ServerPopulatedFields.removeCommonFields(object);
        ServerPopulatedFields.removeResourceSpecific(resource, object);
        if (!restoreFilter.includesStatus(resource, object)) {
            object.remove(ServerPopulatedFields.STATUS_FIELD);
        }
    }

    /**
     * Applies the namespace mapping. Objects outside the mapped namespaces are shared with the original and stay
     * unchanged, except that a PV follows its PVC.
     *
     * @return the objects that were removed from a Helm release
     */
    private List<String> mapNamespaces(ObjectPath sourcePath, ObjectNode object) {
        List<String> removed = new ArrayList<>();
        ObjectPath targetPath = restoreFilter.targetPath(sourcePath);
        if (!targetPath.equals(sourcePath)
                || namespaceMapping.isMapped(
                        object.at("/spec/claimRef/namespace").asText())) {
            namespaceMapping.apply(sourcePath.resource(), object);
        }
        ObjectNode metadata = object.withObject("/metadata");
        if (targetPath.namespace() != null) {
            metadata.put("namespace", targetPath.namespace());
        }
        metadata.put("name", targetPath.name());
        if (!targetPath.equals(sourcePath) && HelmRelease.isReleaseRecord(sourcePath.resource(), object)) {
            HelmRelease.mapNamespace(
                    sourcePath.resource(),
                    object,
                    namespaceMapping,
                    new HelmManifest(namespaceMapping, clusterObjects::findResource, removed::add));
        }
        return removed.stream().distinct().toList();
    }
}
