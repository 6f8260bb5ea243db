package io.davit.backup.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.restore.Advice;
import io.davit.backup.restore.Databases;
import io.davit.backup.restore.PersistentVolumeFilter;
import io.davit.backup.restore.RunContents;
import io.davit.backup.restore.VolumeMarks;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the PVCs of a run that had data, and get none back from the run, from their former PV or from another run. */
final class EmptyVolumes {

    private EmptyVolumes() {}

    static List<DataPath> find(ClusterClient api, RunReader run, Databases databases, Restore.Spec spec) {
        Set<DataPath> covered = new HashSet<>(DataPath.listAll(run));
        databases.all().forEach(database -> covered.addAll(database.coveredVolumes()));
        Set<ObjectPath> requested = Set.copyOf(RunContents.requestedObjects(run, spec));

        Map<DataPath, String> pvsByVolume = new LinkedHashMap<>();
        RunContents.forEachObject(
                run,
                path -> path.resource().equals("persistentvolumeclaims") && requested.contains(path),
                (path, pvc) -> {
                    DataPath volume =
                            new DataPath(DataPath.VOLUMES_KIND, String.valueOf(path.namespace()), path.name());
                    if (!covered.contains(volume) && RunContents.isRequested(volume, spec) && hadLastingData(pvc)) {
                        pvsByVolume.put(volume, pvc.at("/spec/volumeName").asText());
                    }
                });

        PersistentVolumeFilter filter = PersistentVolumeFilter.of(run, databases, spec, api);
        Set<String> formerPvs = Set.copyOf(pvsByVolume.values());
        Set<String> restoredPvs = new HashSet<>();
        RunContents.forEachObject(
                run,
                path -> path.resource().equals("persistentvolumes")
                        && formerPvs.contains(path.name())
                        && requested.contains(path),
                (path, pv) -> {
                    if (filter.skipReason(pv, Advice.RECOVER_COMMAND).isEmpty()) {
                        restoredPvs.add(path.name());
                    }
                });
        return pvsByVolume.entrySet().stream()
                .filter(each -> !getsData(api, each.getKey(), each.getValue(), restoredPvs))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The PVC of an ephemeral volume belongs to its pod, and is new in each one. */
    private static boolean hadLastingData(JsonNode pvc) {
        return pvc.at("/spec").has("volumeName")
                && !pvc.at("/metadata").has("deletionTimestamp")
                && !pvc.at("/metadata/ownerReferences").findValuesAsText("kind").contains("Pod");
    }

    private static boolean getsData(ClusterClient api, DataPath volume, String formerPv, Set<String> restoredPvs) {
        PersistentVolumeClaim pvc = api.get(PersistentVolumeClaim.class, volume.namespace(), volume.name())
                .orElse(null);
        if (pvc != null && VolumeMarks.isRestored(pvc)) {
            return true;
        }
        return (pvc == null || formerPv.equals(pvc.getSpec().getVolumeName()))
                && api.get(PersistentVolume.class, null, formerPv)
                        .map(pv -> pvc != null || isAvailableTo(volume, pv))
                        .orElseGet(() -> restoredPvs.contains(formerPv));
    }

    private static boolean isAvailableTo(DataPath volume, PersistentVolume pv) {
        var claim = pv.getSpec().getClaimRef();
        return !pv.isMarkedForDeletion()
                && (claim == null
                        || (volume.qualifiedName().equals(claim.getNamespace() + "/" + claim.getName())
                                && (claim.getUid() == null
                                        || "Retain".equals(pv.getSpec().getPersistentVolumeReclaimPolicy()))));
    }
}
