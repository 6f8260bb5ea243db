package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.apply.Ownership;
import io.davit.operator.runtime.workqueue.WorkerPool;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/**
 * What one operator needs in order to work in a target.
 *
 * @param home the client for the cluster of the resources
 * @param ownership that of the dependents in the same cluster
 * @param decorator adapts the client of the named target, as a preview does
 * @param preview whether the operator only shows what it would do, and so records nothing for itself
 */
public record TargetRuntime(
        ClusterObjects.Factory factory,
        ApiClient home,
        Ownership ownership,
        BooleanSupplier isLeading,
        WorkerPool workers,
        BiFunction<String, ApiClient, ApiClient> decorator,
        boolean preview) {

    OperatorPlan plan() {
        return factory.plan();
    }

    /** Returns whether all objects of a resource are in the one namespace that corresponds to its own. */
    boolean staysInOwnNamespace() {
        return plan().namespaced()
                && plan().steps().stream().noneMatch(step -> step.isInTarget() && step.usesAnyNamespace());
    }
}
