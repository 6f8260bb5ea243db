package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.OperatorPlan;
import java.time.Duration;

/**
 * How many of an operator's resources are disrupted at once.
 *
 * @param rollouts whether the limit applies to rollouts, instead of to the guarded members of any resource
 * @param minReadyTime how long an updated resource must be ready before it gives up its slot
 * @param progressDeadline how long it may take to become ready
 * @param release the ID of the operator's release, if rollouts are paced
 */
public record Pacing(
        int maxConcurrentDisruptions,
        boolean rollouts,
        Duration minReadyTime,
        Duration progressDeadline,
        String release) {

    public static final Pacing DEFAULT = new Pacing(1, false, Duration.ofMinutes(1), Duration.ofMinutes(10), "");

    public boolean appliesTo(OperatorPlan plan) {
        return rollouts && plan.canBePaced();
    }

    /**
     * Returns how many resources may have a disrupted member at once. Paced rollouts have their own budgets, and every other
     * disruption of such an operator has been asked for.
     */
    public int disruptionSlotsOf(OperatorPlan plan) {
        return appliesTo(plan) ? Integer.MAX_VALUE : maxConcurrentDisruptions;
    }
}
