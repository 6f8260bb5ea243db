package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.TreeSet;

/** Finds the PVCs that the pods of a workload mount. */
public final class PvcReferences {

    private PvcReferences() {}

    /** Returns whether the object is a pod, or contains a pod template at any depth, that mounts the PVC. */
    public static boolean mountsPvc(JsonNode object, String pvcName) {
        for (JsonNode volume : object.findValues("persistentVolumeClaim")) {
            if (volume.path("claimName").asText().equals(pvcName)) {
                return true;
            }
        }
        String suffix = "-" + object.path("metadata").path("name").asText() + "-";
        for (JsonNode template : object.path("spec").path("volumeClaimTemplates")) {
            String prefix = template.path("metadata").path("name").asText() + suffix;
            if (pvcName.startsWith(prefix) && pvcName.substring(prefix.length()).matches("[0-9]+")) {
                return true;
            }
        }
        return false;
    }

    /** Returns all PVCs of the workload's pod that mounts this one. For a StatefulSet, these have the same ordinal. */
    static Set<String> findPvcsMountedWith(JsonNode workload, String pvcName) {
        Set<String> pvcNames = new TreeSet<>();
        workload.findValues("persistentVolumeClaim")
                .forEach(volume -> pvcNames.add(volume.path("claimName").asText()));
        if (!pvcNames.contains(pvcName)) {
            String suffix = "-" + workload.at("/metadata/name").asText() + pvcName.substring(pvcName.lastIndexOf('-'));
            workload.at("/spec/volumeClaimTemplates")
                    .forEach(template ->
                            pvcNames.add(template.at("/metadata/name").asText() + suffix));
        }
        return pvcNames;
    }
}
