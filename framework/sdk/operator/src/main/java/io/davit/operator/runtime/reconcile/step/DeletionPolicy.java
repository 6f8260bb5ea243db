package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** The annotation with which users keep an external resource or the objects in a target, like the reclaim policy of a PersistentVolume. */
public final class DeletionPolicy {
    public static final String DELETION_POLICY_ANNOTATION = "davit.io/deletion-policy";

    /** Names the targets in which a resource leaves its objects, because they are gone. Its cleanups still run. */
    public static final String ABANDON_TARGET_ANNOTATION = "davit.io/abandon-target";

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

    public static boolean isRetain(HasMetadata resource) {
        validate(resource);
        return policyOf(resource).equals("Retain");
    }

    private static String policyOf(HasMetadata resource) {
        return Annotations.get(resource, DELETION_POLICY_ANNOTATION).orElse("Delete");
    }
}
