package io.davit.controllers.disruption;

import io.davit.controllers.workloads.Amounts;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of a PodDisruptionBudget.
 *
 * @param expected how many pods there should be
 * @param desired how many of them have to be healthy
 */
record Budget(int expected, int desired) {

    /** Whether it takes the sizes of the pods' controllers to know how many there should be. */
    static boolean countsReplicas(PodDisruptionBudgetSpec spec) {
        return spec.getMaxUnavailable() != null || isPercent(spec.getMinAvailable());
    }

    /**
     * @param pods how many there are
     * @param replicas how many their controllers want
     */
    static Budget of(PodDisruptionBudgetSpec spec, int pods, int replicas) {
        if (spec.getMaxUnavailable() != null) {
            return new Budget(
                    replicas, Math.max(0, replicas - Amounts.share(spec.getMaxUnavailable(), replicas, true)));
        }
        return isPercent(spec.getMinAvailable())
                ? new Budget(replicas, Amounts.share(spec.getMinAvailable(), replicas, true))
                : new Budget(pods, Amounts.share(spec.getMinAvailable(), pods, true));
    }

    private static boolean isPercent(@Nullable IntOrString amount) {
        return amount != null && amount.getIntVal() == null;
    }

    int allowed(int healthy) {
        return expected == 0 ? 0 : Math.max(0, healthy - desired);
    }
}
