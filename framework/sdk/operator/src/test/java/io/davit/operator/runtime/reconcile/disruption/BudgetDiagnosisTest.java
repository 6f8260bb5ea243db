package io.davit.operator.runtime.reconcile.disruption;

import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetDiagnosisTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # selected app | status                                                          | permanent cause
        a     | {observedGeneration: 2, expectedPods: 3, desiredHealthy: 3}              | it requires 3 healthy pods, and there are 3 in all
        a     | {conditions: [{type: DisruptionAllowed, reason: SyncFailed, message: m}]} | Kubernetes cannot count the expected pods (m)
        a     | {conditions: [{type: DisruptionAllowed, reason: InsufficientPods}]}      |
        a     | {observedGeneration: 2, expectedPods: 3, desiredHealthy: 2}              |
        a     | {observedGeneration: 1, expectedPods: 3, desiredHealthy: 3}              |
        a     | {observedGeneration: 2, expectedPods: 0, desiredHealthy: 1}              |
        a     | null                                                                     |
        other | {observedGeneration: 2, expectedPods: 3, desiredHealthy: 3}              |
        """)
    void stallsOnlyIfTheBudgetCanNeverAllowAnEviction(String app, String status, @Nullable String cause) {
        PodDisruptionBudget budget = object(
                PodDisruptionBudget.class,
                "budget",
                "metadata: {generation: 2}, spec: {selector: {matchLabels: {app: %s}}}, status: %s"
                        .formatted(app, status));

        assertThat(BudgetDiagnosis.explain(object(Pod.class, "a-0", "metadata: {labels: {app: a}}"), List.of(budget)))
                .isInstanceOf(cause == null ? Waiting.class : Stalled.class)
                .hasMessageContaining(cause == null ? "kubectl get pdb -n shop" : cause);
    }
}
