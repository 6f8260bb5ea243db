package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.locations.BackupException;
import io.davit.repository.crypto.Spool;
import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the workload that will mount a restored PVC. It holds the workloads of one namespace at a time. */
final class VolumeConsumers {

    private static final List<ObjectPath> WORKLOAD_RESOURCES = List.of(
            new ObjectPath("apps", "v1", "statefulsets", null, ""),
            new ObjectPath("apps", "v1", "deployments", null, ""),
            new ObjectPath("apps", "v1", "daemonsets", null, ""),
            new ObjectPath("batch", "v1", "cronjobs", null, ""),
            new ObjectPath("batch", "v1", "jobs", null, ""));

    /** Where a workload is from, in the order of precedence. */
    private enum WorkloadSource {
        /** A controller in the cluster that the restore does not overwrite. */
        LIVE,
        /** A controller that the restore's patches or mappings change. Its pods will be replaced. */
        MIGRATED,
        /** A pod, which also has the constraints that admission and operators have added. */
        POD,
        CONTROLLER
    }

    private record Workload(WorkloadSource source, JsonNode object) {}

    private final RunReader runReader;
    private final ClusterObjectClient clusterObjects;
    private final ObjectPreparer objectPreparer;
    private final RestoreFilter restoreFilter;
    private final Set<ObjectPath> overwrittenPaths;
    private final List<Workload> workloads = new ArrayList<>();
    private String loadedNamespace = "";

    VolumeConsumers(
            RunReader runReader,
            ClusterObjectClient clusterObjects,
            ObjectPreparer objectPreparer,
            RestoreFilter restoreFilter,
            List<PlannedAction> planned) {
        this.runReader = runReader;
        this.clusterObjects = clusterObjects;
        this.objectPreparer = objectPreparer;
        this.restoreFilter = restoreFilter;
        this.overwrittenPaths = planned.stream()
                .filter(each ->
                        each.action() == PlannedAction.Action.UPDATE || each.action() == PlannedAction.Action.RECREATE)
                .map(PlannedAction::targetPath)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the pod or controller that mounts the PVC, even if it is not restored: a GitOps tool may deploy it later.
     *
     * @param namespace the PVC's namespace in the backup
     */
    synchronized Optional<JsonNode> findConsumer(String namespace, String pvcName) {
        if (!loadedNamespace.equals(namespace)) {
            workloads.clear();
            loadLiveWorkloads(restoreFilter.targetNamespace(namespace));
            loadBackedUpWorkloads(namespace);
            loadedNamespace = namespace;
        }
        return workloads.stream()
                .filter(each -> PvcReferences.mountsPvc(each.object(), pvcName))
                .min(Comparator.comparing(Workload::source))
                .map(Workload::object);
    }

    private void loadLiveWorkloads(String namespace) {
        try (Spool spool = new Spool()) {
            for (ObjectPath kind : WORKLOAD_RESOURCES) {
                clusterObjects.list(kind.withNamespace(namespace), spool, (path, json) -> {
                    ObjectNode object = ObjectJson.read(path.toString(), json);
                    if (!overwrittenPaths.contains(path)
                            && FinishedObjects.skipReason(path.resource(), object)
                                    .isEmpty()) {
                        addIfUsesPvcs(WorkloadSource.LIVE, object);
                    }
                });
            }
        }
    }

    private void loadBackedUpWorkloads(String namespace) {
        try (var entries = runReader.entries()) {
            entries.forEach(entry -> ObjectPath.parse(entry.path())
                    .filter(path -> namespace.equals(path.namespace()))
                    .ifPresent(path -> loadWorkload(entry, path)));
        }
    }

    private void loadWorkload(Entry entry, ObjectPath path) {
        boolean pod = path.resource().equals("pods");
        if (!pod
                && WORKLOAD_RESOURCES.stream().noneMatch(kind -> kind.resource().equals(path.resource()))) {
            return;
        }
        try {
            ObjectNode original = objectPreparer.readOriginal(entry);
            ObjectNode object = objectPreparer.migrate(path, original).object();
            if (FinishedObjects.skipReason(path.resource(), original).isEmpty()) {
                addIfUsesPvcs(
                        pod
                                ? WorkloadSource.POD
                                : object.equals(original) ? WorkloadSource.CONTROLLER : WorkloadSource.MIGRATED,
                        object);
            }
        } catch (BackupException e) {
            // A patch does not apply, so the workload is not restored, which the plan reports.
        }
    }

    private void addIfUsesPvcs(WorkloadSource source, ObjectNode object) {
        if (object.findValue("persistentVolumeClaim") != null
                || object.path("spec").has("volumeClaimTemplates")) {
            workloads.add(new Workload(
                    source, ObjectJson.withoutServerMetadata(object).without(ServerPopulatedFields.STATUS_FIELD)));
        }
    }
}
