package io.davit.controllers.garbage;

import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An object that has owners, or that is being deleted. */
record Item(ServerResource resource, ObjectMeta meta) {

    static final String FOREGROUND = "foregroundDeletion";
    static final String ORPHAN = "orphan";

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

    boolean has(String finalizer) {
        return meta.getFinalizers() != null && meta.getFinalizers().contains(finalizer);
    }

    boolean deleting() {
        return meta.getDeletionTimestamp() != null;
    }

    /** Whether it is deleted in the foreground, and goes after its dependents. */
    boolean waitsForDependents() {
        return deleting() && has(FOREGROUND);
    }

    /** Whether it is deleted alone, and its dependents stay. */
    boolean orphansDependents() {
        return deleting() && has(ORPHAN);
    }

    /** Whether the object plays a part: one without owners that nobody deletes does not. */
    boolean matters() {
        return !owners().isEmpty() || deleting();
    }

    /** Whether something changed since then that decides over it or over its dependents. */
    boolean differs(Item before) {
        return deleting() != before.deleting()
                || waitsForDependents() != before.waitsForDependents()
                || orphansDependents() != before.orphansDependents();
    }

    /** Whether its owner with this uid must not go before it. */
    boolean blocks(String owner) {
        return owners().stream()
                .anyMatch(reference ->
                        reference.getUid().equals(owner) && Boolean.TRUE.equals(reference.getBlockOwnerDeletion()));
    }

    @Override
    public String toString() {
        return resource.groupResource() + " " + (namespace() == null ? "" : namespace() + "/") + name();
    }
}
