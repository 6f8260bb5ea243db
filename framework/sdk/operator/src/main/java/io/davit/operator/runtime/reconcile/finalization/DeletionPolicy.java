package io.davit.operator.runtime.reconcile.finalization;

import io.davit.operator.Stalled;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** The annotation with which users keep an external resource, like the reclaim policy of a PersistentVolume. */
public final class DeletionPolicy {
    static final String DELETION_POLICY_ANNOTATION = "davit.io/deletion-policy";

    private DeletionPolicy() {}

    /** @throws Stalled if the value is unknown, because a typo must not cause a deletion */
    public static void validate(HasMetadata resource) {
        String policy = policyOf(resource);
        if (!policy.equals("Retain") && !policy.equals("Delete")) {
            throw new Stalled(
                    "InvalidDeletionPolicy",
                    "the annotation %s is '%s'; set it to Retain or Delete"
                            .formatted(DELETION_POLICY_ANNOTATION, policy));
        }
    }

    static boolean isRetain(HasMetadata resource) {
        validate(resource);
        return policyOf(resource).equals("Retain");
    }

    private static String policyOf(HasMetadata resource) {
        return Annotations.get(resource, DELETION_POLICY_ANNOTATION).orElse("Delete");
    }
}
