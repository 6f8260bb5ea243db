package io.davit.registry.admission.podsecurity;

import org.jspecify.annotations.Nullable;

/** A single restriction on pods. */
@FunctionalInterface
interface Rule {

    /** Returns the violation, or null if the pod passes. */
    @Nullable
    Violation check(Pod pod);

    /** Exempts Windows pods, which may not set the fields that the rule requires. */
    default Rule notOnWindows() {
        return pod -> pod.isForWindows() ? null : check(pod);
    }

    /** Exempts pods that run in a user namespace. */
    default Rule notWithOwnUsers() {
        return pod -> pod.hasItsOwnUsers() ? null : check(pod);
    }
}
