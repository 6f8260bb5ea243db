package io.davit.operator.runtime.apply;

import io.davit.operator.runtime.api.ApiGroups;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Set;

/** Says what would be lost with an object, which creating it again would not bring back. */
public final class ObjectData {
    private static final Set<String> KINDS_WITH_DATA =
            Set.of("PersistentVolumeClaim", "PersistentVolume", "Secret", "Namespace", "CustomResourceDefinition");

    private ObjectData() {}

    /** Returns whether deleting the object may delete data. Any custom resource may stand for a database. */
    public static boolean holdsData(HasMetadata object) {
        return KINDS_WITH_DATA.contains(Kind.of(object).name())
                || ApiGroups.isCustom(object.getClass())
                || ownsClaims(object);
    }

    /** Returns whether garbage collection deletes PVCs with the object. */
    static boolean ownsClaims(HasMetadata object) {
        return object instanceof StatefulSet set
                && set.getSpec().getPersistentVolumeClaimRetentionPolicy() != null
                && "Delete"
                        .equals(set.getSpec()
                                .getPersistentVolumeClaimRetentionPolicy()
                                .getWhenDeleted());
    }

    /** Returns whether the object is a Job that has neither completed nor failed, and that is not being deleted. */
    public static boolean isUnfinishedJob(HasMetadata object) {
        return object instanceof Job job
                && !job.isMarkedForDeletion()
                && (job.getStatus() == null
                        || job.getStatus().getConditions().stream()
                                .noneMatch(each -> Set.of("Complete", "Failed").contains(each.getType())
                                        && "True".equals(each.getStatus())));
    }
}
