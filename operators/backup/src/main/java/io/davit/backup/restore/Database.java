package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectPath;
import io.davit.crds.backup.Backup;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A dump of a run, and what it is restored into.
 *
 * @param objects its pods and their owners in the run, such as {@code statefulsets.apps/shop/postgres}
 * @param originalPvs the PVs of the PVCs that its pods had, by the names of the PVCs
 * @param identified false if the command points to none of the run's workloads, so that each one with a PVC may be it
 * @param owners the custom resources that own its pods; if the run lacks those pods, the ones that may
 * @param lacksPrerequisites whether it may need something in order to start, but names no prerequisites
 */
public record Database(
        DataPath dump,
        Backup.Command command,
        Set<String> objects,
        Map<String, String> originalPvs,
        boolean identified,
        List<ObjectPath> owners,
        boolean lacksPrerequisites) {

    public boolean isRestorable() {
        return command.restore() != null && !command.restore().isEmpty();
    }

    /** Returns the volumes that its pods mount. */
    public List<DataPath> volumes() {
        return originalPvs.keySet().stream().sorted().map(this::volume).toList();
    }

    /** Returns the volumes whose data the dump stands for: those that it names, or else those of its pods. */
    public List<DataPath> coveredVolumes() {
        if (claimNames(command).isEmpty()) {
            return identified ? volumes() : List.of();
        }
        return claimNames(command).stream().map(this::volume).toList();
    }

    /** Returns whether only the user knows which of the {@link #coveredVolumes} hold the database. */
    boolean hasAmbiguousVolumes() {
        return claimNames(command).isEmpty() && coveredVolumes().size() > 1;
    }

    /** Returns this database as if its source had named those of the volumes that its pods mount. */
    Database covering(List<String> named) {
        List<String> claimNames = coveredVolumes().stream()
                .filter(volume -> named.contains(volume.toString()))
                .map(DataPath::name)
                .toList();
        if (!hasAmbiguousVolumes() || claimNames.isEmpty()) {
            return this;
        }
        Backup.Command decided = new Backup.Command(
                command.name(),
                command.namespace(),
                command.podSelector(),
                command.container(),
                command.image(),
                command.env(),
                command.dump(),
                command.restore(),
                claimNames,
                command.prerequisites(),
                command.repeatable());
        return new Database(dump, decided, objects, originalPvs, identified, owners, lacksPrerequisites);
    }

    /** Returns whether a live PVC is bound to the PV that it had in the backup. */
    public boolean isOnOriginalPv(PersistentVolumeClaim pvc) {
        String pv = pvc.getSpec().getVolumeName();
        return pv != null && pv.equals(originalPvs.get(pvc.getMetadata().getName()));
    }

    /** Returns whether a pod or a workload, which may be a live one, runs this database. */
    public boolean isRunBy(JsonNode workload) {
        return pointsTo(command, workload) || (!identified && hasPvcs(workload));
    }

    static boolean pointsTo(Backup.Command command, JsonNode workload) {
        JsonNode pod = workload.path("spec").has("template") ? workload.at("/spec/template") : workload;
        Map<String, String> labels = new HashMap<>();
        pod.at("/metadata/labels")
                .properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
        return (command.podSelector() != null && LabelSelectors.matches(command.podSelector(), labels))
                || claimNames(command).stream().anyMatch(name -> PvcReferences.mountsPvc(workload, name));
    }

    static boolean hasPvcs(JsonNode workload) {
        return workload.findValue("persistentVolumeClaim") != null
                || !workload.at("/spec/volumeClaimTemplates").isEmpty();
    }

    static List<String> claimNames(Backup.Command command) {
        return Objects.requireNonNullElse(command.claimNames(), List.of());
    }

    private DataPath volume(String pvc) {
        return new DataPath(DataPath.VOLUMES_KIND, dump.namespace(), pvc);
    }
}
