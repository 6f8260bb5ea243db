package io.davit.backup.restore;

import static io.davit.backup.restore.ServerPopulatedFields.AWAITS_FILES_ANNOTATION;
import static io.davit.backup.restore.ServerPopulatedFields.RESTORED_BY_ANNOTATION;
import static io.davit.backup.restore.ServerPopulatedFields.RESTORED_FROM_ANNOTATION;
import static io.davit.backup.restore.ServerPopulatedFields.RESTORED_ON_NODE_ANNOTATION;
import static io.davit.backup.restore.ServerPopulatedFields.UNINSPECTED_ANNOTATION;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunId;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import org.jspecify.annotations.Nullable;

/** Records in a PVC's annotations how far its restore has come. */
public final class VolumeMarks {

    private final ClusterClient api;
    private final RunId run;
    private final String restoreUid;

    VolumeMarks(ClusterClient api, RunId run, String restoreUid) {
        this.api = api;
        this.run = run;
        this.restoreUid = restoreUid;
    }

    public static boolean isRestoredFrom(PersistentVolumeClaim pvc, RunId run) {
        return get(pvc, AWAITS_FILES_ANNOTATION) == null && run.toString().equals(get(pvc, RESTORED_FROM_ANNOTATION));
    }

    /** Returns whether a restore of any run has written the PVC's data completely. */
    public static boolean isRestored(PersistentVolumeClaim pvc) {
        return get(pvc, AWAITS_FILES_ANNOTATION) == null && get(pvc, RESTORED_FROM_ANNOTATION) != null;
    }

    /** Returns whether a restore of this run has created the PVC or begun to write it, and has not finished. */
    public static boolean awaits(PersistentVolumeClaim pvc, RunId run) {
        return run.name().equals(get(pvc, AWAITS_FILES_ANNOTATION));
    }

    /** Returns whether a restore of any run has begun to write the PVC, and has not finished. */
    public static boolean isPartlyWritten(PersistentVolumeClaim pvc) {
        return get(pvc, AWAITS_FILES_ANNOTATION) != null && get(pvc, UNINSPECTED_ANNOTATION) == null;
    }

    /** Returns whether any restore has written this run's data to the PVC. */
    boolean hasDataOfRun(PersistentVolumeClaim pvc) {
        return isRestoredFrom(pvc, run);
    }

    boolean isDone(PersistentVolumeClaim pvc) {
        return !awaits(pvc, run) && restoreUid.equals(get(pvc, RESTORED_BY_ANNOTATION));
    }

    void markPlaced(PersistentVolumeClaim pvc, String node) {
        annotate(pvc, ObjectJson.newObject().put(RESTORED_ON_NODE_ANNOTATION, node));
    }

    void markWriting(PersistentVolumeClaim pvc) {
        annotate(pvc, cleared().put(AWAITS_FILES_ANNOTATION, run.name()));
    }

    void markRestored(PersistentVolumeClaim pvc) {
        annotate(pvc, cleared().put(RESTORED_BY_ANNOTATION, restoreUid).put(RESTORED_FROM_ANNOTATION, run.toString()));
    }

    void markKept(PersistentVolumeClaim pvc) {
        if (get(pvc, AWAITS_FILES_ANNOTATION) != null) {
            annotate(pvc, cleared());
        }
    }

    private static ObjectNode cleared() {
        return ObjectJson.newObject().putNull(AWAITS_FILES_ANNOTATION).putNull(UNINSPECTED_ANNOTATION);
    }

    private static @Nullable String get(PersistentVolumeClaim pvc, String annotation) {
        return pvc.getMetadata().getAnnotations().get(annotation);
    }

    private void annotate(PersistentVolumeClaim pvc, ObjectNode annotations) {
        ObjectNode patch = ObjectJson.newObject();
        patch.withObject("/metadata").set("annotations", annotations);
        api.send(
                "PATCH",
                new ObjectPath(
                                "",
                                "v1",
                                VolumeBinding.PVCS_RESOURCE,
                                pvc.getMetadata().getNamespace(),
                                pvc.getMetadata().getName())
                        .url(),
                "application/merge-patch+json",
                patch);
    }
}
