package io.davit.controllers.disruption;

import io.davit.controllers.workloads.ReplicaCounts;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import org.jspecify.annotations.Nullable;

/**
 * The pod counts of a PodDisruptionBudget.
 *
 * @param expected the expected number of pods
 * @param desired the number of pods that must be healthy
 */
record BudgetCounts(int expected, int desired) {

    /** Returns whether the expected count depends on the scale of the pods' controllers. */
    static boolean countsReplicas(PodDisruptionBudgetSpec spec) {
        return spec.getMaxUnavailable() != null || isPercent(spec.getMinAvailable());
    }

    /**
     * @param pods the number of matching pods
     * @param replicas the total scale of their controllers
     */
    static BudgetCounts of(PodDisruptionBudgetSpec spec, int pods, int replicas) {
        if (spec.getMaxUnavailable() != null) {
            return new BudgetCounts(
                    replicas, Math.max(0, replicas - ReplicaCounts.share(spec.getMaxUnavailable(), replicas, true)));
        }
        return isPercent(spec.getMinAvailable())
                ? new BudgetCounts(replicas, ReplicaCounts.share(spec.getMinAvailable(), replicas, true))
                : new BudgetCounts(pods, ReplicaCounts.share(spec.getMinAvailable(), pods, true));
    }

    private static boolean isPercent(@Nullable IntOrString amount) {
        return amount != null && amount.getIntVal() == null;
    }

    int allowed(int healthy) {
        return expected == 0 ? 0 : Math.max(0, healthy - desired);
    }
}
