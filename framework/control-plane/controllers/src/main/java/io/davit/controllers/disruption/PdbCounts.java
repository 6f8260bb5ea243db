package io.davit.controllers.disruption;

import io.davit.controllers.workloads.ReplicaCounts;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import org.jspecify.annotations.Nullable;

/**
 * The pod counts of a PodDisruptionBudget.
 *
 * @param expectedPods the expected number of pods
 * @param desiredHealthy the number of pods that must be healthy
 */
record PdbCounts(int expectedPods, int desiredHealthy) {

    /** Returns whether the expected count depends on the scale of the pods' controllers. */
    static boolean needsControllerScale(PodDisruptionBudgetSpec spec) {
        return spec.getMaxUnavailable() != null || isPercent(spec.getMinAvailable());
    }

    /**
     * @param pods the number of matching pods
     * @param replicas the total scale of their controllers
     */
    static PdbCounts of(PodDisruptionBudgetSpec spec, int pods, int replicas) {
        if (spec.getMaxUnavailable() != null) {
            return new PdbCounts(
                    replicas,
                    Math.max(
                            0, replicas - ReplicaCounts.resolveIntOrPercent(spec.getMaxUnavailable(), replicas, true)));
        }
        return isPercent(spec.getMinAvailable())
                ? new PdbCounts(replicas, ReplicaCounts.resolveIntOrPercent(spec.getMinAvailable(), replicas, true))
                : new PdbCounts(pods, ReplicaCounts.resolveIntOrPercent(spec.getMinAvailable(), pods, true));
    }

    private static boolean isPercent(@Nullable IntOrString amount) {
        return amount != null && amount.getIntVal() == null;
    }

    int disruptionsAllowed(int healthy) {
        return expectedPods == 0 ? 0 : Math.max(0, healthy - desiredHealthy);
    }
}
