package io.davit.hpa.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.hpa.decision.DesiredReplicas.Warning;
import io.davit.hpa.decision.ScalingHistory.Recommendation;
import io.davit.hpa.decision.ScalingHistory.ScaleEvent;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a decision tells beside the number; {@link HpaAlgorithmTest} has the numbers. */
class DesiredReplicasTest {

    private static final String CPU_SPEC_YAML = """
            maxReplicas: 100
            metrics:
            - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: %d}}}
            """;

    static HorizontalPodAutoscalerSpec parseSpec(String yaml) {
        return Serialization.unmarshal(yaml, HorizontalPodAutoscalerSpec.class);
    }

    static DesiredReplicas decide(
            HorizontalPodAutoscalerSpec spec, PodMetricsFixture pods, ScalingHistory history, ScalingMode mode) {
        return DesiredReplicas.of(
                spec, pods.workload(), pods, history, HpaSettings.DEFAULT, mode, false, PodMetricsFixture.NOW);
    }

    private static DesiredReplicas decide(String spec, PodMetricsFixture pods) {
        return decide(parseSpec(spec), pods, ScalingHistory.NONE, ScalingMode.STANDARD);
    }

    @Test
    void reportsTheUtilizationThatWasMeasured() {
        DesiredReplicas decision = decide(CPU_SPEC_YAML.formatted(100), PodMetricsFixture.of(3, "2*2000 ?"));

        assertThat(decision.metricStatuses()
                        .getFirst()
                        .getResource()
                        .getCurrent()
                        .getAverageUtilization())
                .isEqualTo(200);
        assertThat(decision.reason()).isEqualTo("cpu resource utilization (percentage of request) above target");
        assertThat(decision.conditions())
                .contains(
                        new Condition(
                                "ScalingActive",
                                true,
                                "ValidMetricFound",
                                "the HPA was able to successfully calculate a replica count from cpu resource utilization (percentage of request)"));
    }

    @Test
    void safeModeNamesThePodThatBlocksAScaleDown() {
        DesiredReplicas decision = decide(
                parseSpec(CPU_SPEC_YAML.formatted(100)),
                PodMetricsFixture.of(3, "2*100 ?"),
                ScalingHistory.NONE,
                ScalingMode.SAFE);

        assertThat(decision.conditions().getFirst().message())
                .containsPattern("does not scale down while pod \\S+ has no metrics");
    }

    @Test
    void reportsWhyMetricsAreUnavailable() {
        String reason =
                "failed to get cpu utilization: unable to get metrics for resource cpu: no metrics returned from resource metrics API";

        DesiredReplicas decision = decide(CPU_SPEC_YAML.formatted(80), PodMetricsFixture.of(3, "3*?"));

        assertThat(decision.changesReplicas()).isFalse();
        assertThat(decision.conditions())
                .containsExactly(new Condition(
                        "ScalingActive",
                        false,
                        "FailedGetResourceMetric",
                        "the HPA was unable to compute the replica count: " + reason));
        assertThat(decision.warnings())
                .containsExactly(
                        new Warning("FailedGetResourceMetric", reason),
                        new Warning(
                                "FailedComputeMetricsReplicas",
                                "invalid metrics (1 invalid out of 1), first error is: failed to get cpu resource metric value: "
                                        + reason));
    }

    @Test
    void warnsOfPodsSelectedBySeveralAutoscalers() {
        Workload.SelectorProblem shared = Workload.SelectorProblem.ambiguous("app=web", List.of("shop/a", "shop/b"));
        Workload workload = new Workload("shop", 3, 3, new LabelSelector(), List.of(), shared);
        String message = "pods by selector app=web are controlled by multiple HPAs: [shop/a shop/b]";

        DesiredReplicas decision = DesiredReplicas.of(
                parseSpec(CPU_SPEC_YAML.formatted(80)),
                workload,
                PodMetricsFixture.of(3, "3*9000"),
                ScalingHistory.NONE,
                HpaSettings.DEFAULT,
                ScalingMode.STANDARD,
                false,
                PodMetricsFixture.NOW);

        assertThat(decision.changesReplicas()).isFalse();
        assertThat(decision.conditions())
                .containsExactly(new Condition("ScalingActive", false, "AmbiguousSelector", message));
        assertThat(decision.warnings())
                .containsExactly(
                        new Warning("AmbiguousSelector", message),
                        new Warning("FailedComputeMetricsReplicas", message));
    }

    @Test
    void keepsTheTransitionTimeOfAnUnchangedCondition() {
        HorizontalPodAutoscaler before = Serialization.unmarshal("""
                status:
                  conditions:
                  - {type: AbleToScale, status: "True", reason: SucceededGetScale, lastTransitionTime: "2026-01-01T00:00:00Z"}
                  - {type: ScalingActive, status: "False", reason: ScalingDisabled, lastTransitionTime: "2026-01-01T00:00:00Z"}
                """, HorizontalPodAutoscaler.class);
        HpaConditions hpaConditions = new HpaConditions(before, PodMetricsFixture.NOW);

        decide(CPU_SPEC_YAML.formatted(80), PodMetricsFixture.of(3, "3*800"))
                .conditions()
                .forEach(hpaConditions::set);

        assertThat(hpaConditions.conditions())
                .extracting(each -> each.getType() + " " + each.getReason() + " " + each.getLastTransitionTime())
                .containsExactly(
                        "AbleToScale ReadyForNewScale 2026-01-01T00:00:00Z",
                        "ScalingActive ValidMetricFound 2026-03-01T12:00:00Z",
                        "ScalingLimited DesiredWithinRange 2026-03-01T12:00:00Z");
    }

    @Test
    void prunesExpiredHistory() {
        Duration retention = Duration.ofMinutes(5);
        ScalingHistory history = ScalingHistory.NONE;
        int second = 0;
        for (int replicas : new int[] {3, 9, 5, 4, 6, 6, 5, 5}) {
            history = history.withRecommendation(replicas, PodMetricsFixture.NOW.plusSeconds(second++), retention);
        }

        assertThat(history.recommendations())
                .extracting(Recommendation::replicas)
                .as("the most and the least since each moment")
                .containsExactly(3, 9, 4, 6, 5);
        assertThat(history.withRecommendation(5, PodMetricsFixture.NOW.plusSeconds(303), retention)
                        .recommendations())
                .extracting(Recommendation::replicas)
                .containsExactly(4, 6, 5);
    }

    @Test
    void recordsScaleEventsForBehaviorPolicies() {
        HorizontalPodAutoscalerSpec spec = parseSpec(CPU_SPEC_YAML.formatted(80)
                + "behavior: {scaleUp: {policies: [{type: Pods, value: 4, periodSeconds: 60}]}}");

        assertThat(ScalingHistory.NONE.withScaleEvent(2, PodMetricsFixture.NOW, null))
                .isEqualTo(ScalingHistory.NONE);
        ScalingHistory history = ScalingHistory.NONE
                .withScaleEvent(2, PodMetricsFixture.NOW.minusSeconds(90), spec.getBehavior())
                .withScaleEvent(3, PodMetricsFixture.NOW.minusSeconds(50), spec.getBehavior())
                .withScaleEvent(-1, PodMetricsFixture.NOW.minusSeconds(40), spec.getBehavior());
        assertThat(history.withScaleEvent(4, PodMetricsFixture.NOW, spec.getBehavior())
                        .scaleEvents())
                .extracting(ScaleEvent::replicaDelta)
                .as("the one before the period makes room")
                .containsExactly(3, -1, 4);
    }
}
