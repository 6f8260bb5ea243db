package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.client.LabelSelectors;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Explains why a PodDisruptionBudget has rejected an eviction. */
final class BudgetDiagnosis {
    private static final String REASON = "DisruptionBudget";

    private BudgetDiagnosis() {}

    /** Returns {@link Stalled} if the budget never allows an eviction, and otherwise {@link Waiting}. */
    static RuntimeException explain(Pod pod, List<PodDisruptionBudget> budgets) {
        for (PodDisruptionBudget budget : budgets) {
            if (LabelSelectors.matches(
                            budget.getSpec().getSelector(), pod.getMetadata().getLabels())
                    && findPermanentCause(budget).orElse(null) instanceof String cause) {
                return new Stalled(
                        REASON,
                        "%s can never allow the eviction of %s: %s"
                                .formatted(Kind.describe(budget), Resources.name(pod), cause));
            }
        }
        return exhausted(pod);
    }

    static Waiting exhausted(Pod pod) {
        return new Waiting(
                        REASON,
                        "a PodDisruptionBudget does not allow the eviction of %s (see kubectl get pdb -n %s)"
                                .formatted(
                                        Resources.name(pod), pod.getMetadata().getNamespace()))
                .retryAfter(Objects.requireNonNull(Procedure.POLL.delay()));
    }

    private static Optional<String> findPermanentCause(PodDisruptionBudget budget) {
        PodDisruptionBudgetStatus status = budget.getStatus();
        if (status == null) {
            return Optional.empty();
        }
        // The disruption controller does not update observedGeneration after a failure.
        for (Condition condition : status.getConditions()) {
            if ("DisruptionAllowed".equals(condition.getType()) && "SyncFailed".equals(condition.getReason())) {
                return Optional.of(
                        "Kubernetes cannot count the expected pods (%s); set minAvailable to a number, because maxUnavailable and percentages need an owner with the scale subresource"
                                .formatted(condition.getMessage()));
            }
        }
        int expected = Objects.requireNonNullElse(status.getExpectedPods(), 0);
        boolean needsAll = Objects.equals(
                        status.getObservedGeneration(), budget.getMetadata().getGeneration())
                && expected > 0
                && Objects.requireNonNullElse(status.getDesiredHealthy(), 0) >= expected;
        return needsAll
                ? Optional.of(
                        "it requires %d healthy pods, and there are %d in all; lower minAvailable or raise maxUnavailable"
                                .formatted(status.getDesiredHealthy(), expected))
                : Optional.empty();
    }
}
