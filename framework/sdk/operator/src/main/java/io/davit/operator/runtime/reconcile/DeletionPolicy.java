package io.davit.operator.runtime.reconcile;

import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** The annotation with which users keep an external resource, like the reclaim policy of a PersistentVolume. */
final class DeletionPolicy {
    static final String DELETION_POLICY_ANNOTATION = "davit.io/deletion-policy";

    private DeletionPolicy() {}

    /** @throws Stalled if the value is unknown, because a typo must not cause a deletion */
    static boolean isRetain(HasMetadata resource) {
        String policy = Annotations.get(resource, DELETION_POLICY_ANNOTATION).orElse("Delete");
        return switch (policy) {
            case "Retain" -> true;
            case "Delete" -> false;
            default ->
                throw new Stalled(
                        "InvalidDeletionPolicy",
                        "the annotation %s is '%s'; set it to Retain or Delete"
                                .formatted(DELETION_POLICY_ANNOTATION, policy));
        };
    }
}
