package io.davit.operator.runtime.reconcile.finalization;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiGroups;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** The stages of a finalization. Each begins only after the previous one has ended without a problem. */
public enum FinalizationStage {
    AWAIT_CALLS,
    /** Removes the operator's finalizers, and leaves everything else. */
    RELEASE,
    CLEAN_UP,
    DELETE_DEPENDENTS,
    REMOVE_FINALIZER,
    TEAR_DOWN,
    REMOVE_TEARDOWN_FINALIZER;

    /** Why a resource is finalized. */
    public enum Cause {
        DELETED,
        /** It is of a built-in kind, and no longer matches the selector. */
        UNSELECTED,
        /** It no longer matches the selector of an operator that gives up such resources. */
        RELEASED,
        /** It is a custom resource that no longer matches the selector, which may be a mistake. */
        SUSPENDED;

        public static Cause forUnselected(OperatorPlan plan, HasMetadata resource) {
            if (plan.releasesResourcesLeavingSelector()) {
                return RELEASED;
            }
            if (!ApiGroups.isCustom(plan.resource())) {
                return UNSELECTED;
            }
            return resource.isMarkedForDeletion() ? DELETED : SUSPENDED;
        }
    }

    /** Returns whether this stage must wait while the resource is paused. */
    boolean waitsForPause() {
        return this != AWAIT_CALLS && this != RELEASE;
    }

    /** Plans a finalization. Without the finalizer, nothing was done that needs a cleanup. */
    public static List<FinalizationStage> plan(Cause cause, boolean hasFinalizer, boolean hasTeardownFinalizer) {
        if (cause == Cause.SUSPENDED) {
            return List.of(AWAIT_CALLS);
        }
        if (cause == Cause.RELEASED) {
            return List.of(AWAIT_CALLS, RELEASE);
        }
        if (hasTeardownFinalizer) {
            return hasFinalizer
                    ? List.of(AWAIT_CALLS, CLEAN_UP, REMOVE_FINALIZER, TEAR_DOWN, REMOVE_TEARDOWN_FINALIZER)
                    : List.of(AWAIT_CALLS, TEAR_DOWN, REMOVE_TEARDOWN_FINALIZER);
        }
        if (hasFinalizer) {
            return List.of(AWAIT_CALLS, CLEAN_UP, DELETE_DEPENDENTS, REMOVE_FINALIZER);
        }
        return cause == Cause.DELETED ? List.of(AWAIT_CALLS) : List.of(AWAIT_CALLS, DELETE_DEPENDENTS);
    }
}
