package io.davit.registry.admission.podsecurity;

import org.jspecify.annotations.Nullable;

/** A single restriction on pods. */
@FunctionalInterface
interface PodRule {

    /** Returns the violation, or null if the pod passes. */
    @Nullable
    Violation check(EvaluatedPod pod);

    /** Exempts Windows pods, which may not set the fields that the rule requires. */
    default PodRule exemptWindowsPods() {
        return pod -> pod.isWindowsPod() ? null : check(pod);
    }

    /** Exempts pods that run in a user namespace. */
    default PodRule exemptUserNamespacePods() {
        return pod -> pod.usesUserNamespace() ? null : check(pod);
    }
}
