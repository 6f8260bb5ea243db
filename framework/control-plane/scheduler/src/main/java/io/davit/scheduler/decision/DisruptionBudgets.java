package io.davit.scheduler.decision;

import io.davit.operator.client.LabelSelectors;
import io.davit.scheduler.cluster.PodInfo;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Evaluates PodDisruptionBudgets for preemption.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#pod-disruption-budgets">Pod disruption
 *     budgets</a>
 */
public final class DisruptionBudgets {

    private DisruptionBudgets() {}

    /** Returns the pods whose eviction would violate a budget if all were evicted in this order. */
    public static List<PodInfo> findPodsViolatingPdbs(List<PodInfo> pods, Collection<PodDisruptionBudget> budgets) {
        Map<PodDisruptionBudget, Integer> left = new IdentityHashMap<>();
        List<PodInfo> violated = new ArrayList<>();
        for (PodInfo pod : pods) {
            boolean allowed = true;
            for (PodDisruptionBudget budget : budgets) {
                if (appliesTo(budget, pod)) {
                    allowed &= left.merge(budget, disruptionsAllowed(budget) - 1, (before, unused) -> before - 1) >= 0;
                }
            }
            if (!allowed) {
                violated.add(pod);
            }
        }
        return violated;
    }

    private static int disruptionsAllowed(PodDisruptionBudget budget) {
        Integer allowed = budget.getStatus() == null ? null : budget.getStatus().getDisruptionsAllowed();
        return allowed == null ? 0 : allowed;
    }

    /**
     * Returns whether evicting the pod counts against the budget. An already disrupted pod does not, and an empty
     * selector matches no pod.
     */
    private static boolean appliesTo(PodDisruptionBudget budget, PodInfo pod) {
        LabelSelector selector = budget.getSpec().getSelector();
        boolean isEmpty = selector == null
                || (selector.getMatchExpressions().isEmpty()
                        && (selector.getMatchLabels() == null
                                || selector.getMatchLabels().isEmpty()));
        return !isEmpty
                && budget.getMetadata().getNamespace().equals(pod.namespace())
                && LabelSelectors.matches(selector, pod.labels())
                && !(budget.getStatus() != null
                        && budget.getStatus().getDisruptedPods() != null
                        && budget.getStatus().getDisruptedPods().containsKey(pod.name()));
    }
}
