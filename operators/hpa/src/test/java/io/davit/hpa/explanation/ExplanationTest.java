package io.davit.hpa.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.PodMetricsFixture;
import io.davit.hpa.decision.ScalingHistory;
import io.davit.hpa.decision.ScalingMode;
import io.davit.hpa.decision.Tolerances;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

class ExplanationTest {

    private static String explain(String spec, PodMetricsFixture pods) {
        HorizontalPodAutoscalerSpec parsed = Serialization.unmarshal(spec, HorizontalPodAutoscalerSpec.class);
        DesiredReplicas decision = DesiredReplicas.of(
                parsed,
                pods.workload(),
                pods,
                ScalingHistory.NONE,
                HpaSettings.DEFAULT,
                ScalingMode.STANDARD,
                false,
                PodMetricsFixture.NOW);
        return Explanation.render(decision, Tolerances.of(parsed.getBehavior(), HpaSettings.DEFAULT));
    }

    @Test
    void explainsMetricsAndLimitsInOrder() {
        String text = explain("""
                minReplicas: 2
                maxReplicas: 5
                metrics:
                - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}
                - {type: Pods, pods: {metric: {name: hits}, target: {type: AverageValue, averageValue: 2}}}
                """, PodMetricsFixture.of(4, "3*2000 ? 900!"));

        assertThat(text).isEqualTo("""

                1. cpu resource utilization (percentage of request) recommends 8 replicas.
                   Current 200 % of requests, target 80 %: the ratio is 2.50.
                   Adjusted for unready pods and missing metrics, the ratio is 1.50.
                   1.50 x 5 = 7.50, rounded up: 8.
                   POD     USES   REQUESTS
                   pod-0   2      1          counts
                   pod-1   2      1          counts
                   pod-2   2      1          counts
                   pod-3   ?      1          has no metric: counts as 0
                   pod-4   900m   1          started recently and is not ready: counts as 0
                   Based on current usage, each pod should request about 2300m.

                2. pods metric hits recommends 4 replicas.
                   Current 1725m, target 2: the ratio is 0.86.
                   Adjusted for unready pods and missing metrics, the ratio is 0.89.
                   Unready pods or missing metrics could reverse the scaling direction: no change.
                   POD     USES
                   pod-0   2      counts
                   pod-1   2      counts
                   pod-2   2      counts
                   pod-3   ?      has no metric: counts as 2
                   pod-4   900m   counts

                3. The highest recommendation wins: 8 replicas, from cpu resource utilization (percentage of request).

                4. Stabilization: 8 is unchanged.
                   No higher recommendation in the last 300 s.

                5. Limits: 8 becomes 5.
                   The spec's maxReplicas is 5.

                Result: scale from 4 to 5 replicas.
                """);
    }

    @Test
    void explainsUnavailableMetric() {
        String text = explain("""
                maxReplicas: 5
                metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
                """, PodMetricsFixture.of(2, "2*?"));

        assertThat(text).isEqualTo("""

                1. The Resource metric is unavailable.
                   failed to get cpu utilization: unable to get metrics for resource cpu: no metrics returned from resource metrics API

                2. No metric is available: no change.

                Result: stay at 2 replicas.
                """);
    }
}
