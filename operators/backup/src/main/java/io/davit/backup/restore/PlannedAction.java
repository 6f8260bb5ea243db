package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.ObjectPath;
import io.davit.repository.index.Entry;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The planned action for one object of a run.
 *
 * @param sourcePath the object's path in the run
 * @param targetPath the path it is restored to
 * @param uid its UID in the backup
 * @param ownerReferences its owner references in the backup
 * @param detail the fields that differ, or the reason it is skipped
 * @param liveObject the live object, or null; if the action is still to create, the live object is terminating
 * @param migrationChanges what mappings and patches change in the object
 */
record PlannedAction(
        Entry entry,
        ObjectPath sourcePath,
        ObjectPath targetPath,
        String uid,
        JsonNode ownerReferences,
        Action action,
        String detail,
        @Nullable LiveObject liveObject,
        Changes migrationChanges) {

    enum Action {
        CREATE,
        UPDATE,
        RECREATE,
        /** The object exists and matches the backup. */
        KEEP,
        /** The object exists and differs, and is left unchanged. */
        SKIP,
        /** The object exists and differs, which fails the restore. */
        REFUSE,
        /** The object cannot be restored, because a patch does not apply to it. */
        FAIL,
        /** The object is never restored, whether or not it exists. */
        OMIT,
        /** Its resource is unavailable, so it is compared with the cluster later. */
        UNDECIDED
    }

    PlannedAction withAction(Action other, String reason) {
        return new PlannedAction(
                entry, sourcePath, targetPath, uid, ownerReferences, other, reason, liveObject, migrationChanges);
    }

    boolean mayWrite() {
        return Set.of(Action.CREATE, Action.UPDATE, Action.RECREATE, Action.UNDECIDED)
                .contains(action);
    }

    /** Returns whether the object is restored into another namespace. */
    boolean isNamespaceMapped() {
        return !sourcePath.equals(targetPath);
    }

    /**
     * The effect of mappings and patches on an object.
     *
     * @param fields the changed fields, with their new and old values
     * @param storageClassChanged whether a PVC or PV has another StorageClass than in the backup
     */
    record Changes(List<String> fields, List<String> warnings, boolean storageClassChanged) {
        static final Changes NONE = new Changes(List.of(), List.of(), false);
    }

    /**
     * The live object of the same name.
     *
     * @param managedByRestore whether an earlier restore has written it, and has not given it back to its field managers
     */
    record LiveObject(String uid, JsonNode ownerReferences, boolean managedByRestore) {

        static LiveObject of(JsonNode object) {
            return new LiveObject(
                    ClusterObjectClient.uid(object),
                    object.at("/metadata/ownerReferences").deepCopy(),
                    ManagedFields.isManagedByRestore(object));
        }
    }
}
