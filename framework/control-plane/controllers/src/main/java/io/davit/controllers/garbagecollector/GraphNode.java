package io.davit.controllers.garbagecollector;

import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A node in the dependency graph: an object that has owners or is being deleted. */
record GraphNode(ServerResource resource, ObjectMeta meta) {

    static final String FOREGROUND_FINALIZER = "foregroundDeletion";
    static final String ORPHAN_FINALIZER = "orphan";

    @Nullable
    String namespace() {
        return meta.getNamespace();
    }

    String name() {
        return meta.getName();
    }

    String uid() {
        return meta.getUid();
    }

    List<OwnerReference> owners() {
        return Objects.requireNonNullElse(meta.getOwnerReferences(), List.of());
    }

    boolean hasFinalizer(String finalizer) {
        return meta.getFinalizers() != null && meta.getFinalizers().contains(finalizer);
    }

    boolean isDeleting() {
        return meta.getDeletionTimestamp() != null;
    }

    /** Returns whether the object is in foreground deletion. */
    boolean isDeletingDependents() {
        return isDeleting() && hasFinalizer(FOREGROUND_FINALIZER);
    }

    /** Returns whether the object is being deleted with the orphan policy. */
    boolean isOrphaningDependents() {
        return isDeleting() && hasFinalizer(ORPHAN_FINALIZER);
    }

    /** Returns whether the object is relevant, that is, it has owners or is being deleted. */
    boolean hasOwnersOrIsDeleting() {
        return !owners().isEmpty() || isDeleting();
    }

    /** Returns whether a change since the earlier state affects the collection of the object or its dependents. */
    boolean hasRelevantChange(GraphNode before) {
        return isDeleting() != before.isDeleting()
                || isDeletingDependents() != before.isDeletingDependents()
                || isOrphaningDependents() != before.isOrphaningDependents();
    }

    /** Returns whether the object blocks the deletion of the owner with this UID. */
    boolean blocksDeletionOf(String owner) {
        return owners().stream()
                .anyMatch(reference ->
                        reference.getUid().equals(owner) && Boolean.TRUE.equals(reference.getBlockOwnerDeletion()));
    }

    @Override
    public String toString() {
        return resource.groupResource() + " " + (namespace() == null ? "" : namespace() + "/") + name();
    }
}
