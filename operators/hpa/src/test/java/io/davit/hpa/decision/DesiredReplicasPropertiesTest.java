package io.davit.hpa.decision;

import static io.davit.hpa.decision.DesiredReplicasTest.decide;
import static io.davit.hpa.decision.DesiredReplicasTest.parseSpec;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import java.time.Duration;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What holds whatever the load, the pods and the past. */
class DesiredReplicasPropertiesTest {

    private static final String[] POD_STATES = {"", "", "", "", "!", "j", "w", "y", "n", "c", "p", "x", "d", "u"};
    private static final String[] METRICS = {
        "{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: %d}}}",
        "{type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: %d}}}",
        "{type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: %d0m}}}",
        "{type: Pods, pods: {metric: {name: hits}, target: {type: AverageValue, averageValue: %d0m}}}"
    };

    private final Random random = new Random(42);

    @ParameterizedTest
    @EnumSource
    void staysWithinBoundsAndNeverReversesDirection(ScalingMode mode) {
        HorizontalPodAutoscalerSpec spec = new HorizontalPodAutoscalerSpec();
        for (int i = 0; i < 400; i++) {
            if (i % 20 == 0) {
                spec = parseSpec("metrics: [%s]%n%s".formatted(randomMetric(), randomBehavior()));
            }
            int min = 1 + random.nextInt(5);
            int max = min + random.nextInt(20);
            int current = min + random.nextInt(max - min + 1);
            spec.setMinReplicas(min);
            spec.setMaxReplicas(max);
            PodMetricsFixture pods = PodMetricsFixture.of(current, randomPods(current));
            ScalingHistory history = ScalingHistory.NONE
                    .withRecommendation(
                            min + random.nextInt(max),
                            PodMetricsFixture.NOW.minusSeconds(random.nextInt(700)),
                            Duration.ofHours(1))
                    .withScaleEvent(
                            random.nextInt(9) - 4,
                            PodMetricsFixture.NOW.minusSeconds(random.nextInt(90)),
                            spec.getBehavior());

            DesiredReplicas decision = decide(spec, pods, history, mode);

            assertThat(decision.replicas()).as(decision::toString).isBetween(min, max);
            if (decision.highestProposal() >= current) {
                assertThat(decision.replicas()).as(decision::toString).isGreaterThanOrEqualTo(current);
            } else {
                assertThat(decision.replicas())
                        .as(decision::toString)
                        .isLessThanOrEqualTo(highestAllowedReplicas(history, current));
            }
            DesiredReplicas again = decide(spec, pods, history, mode);
            assertThat(again.conditions()).isEqualTo(decision.conditions());
            assertThat(again.history()).isEqualTo(decision.history());
        }
    }

    /** Only an older recommendation may hold more than there are now. */
    private static int highestAllowedReplicas(ScalingHistory history, int current) {
        return Math.max(current, history.recommendations().getFirst().replicas());
    }

    private String randomMetric() {
        return METRICS[random.nextInt(METRICS.length)].formatted(1 + random.nextInt(150));
    }

    private String randomPods(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> random.nextInt(8) == 0
                        ? "?"
                        : random.nextInt(2000) + POD_STATES[random.nextInt(POD_STATES.length)])
                .collect(Collectors.joining(" "));
    }

    private String randomBehavior() {
        return random.nextBoolean()
                ? ""
                : "behavior: {scaleUp: {policies: [{type: Percent, value: %d, periodSeconds: 60}]}, scaleDown: {stabilizationWindowSeconds: %d}}"
                        .formatted(1 + random.nextInt(200), random.nextInt(600));
    }

    /**
     * Whether the load is shared by the pods that are ready or each has its own: while a rollout adds pods, takes others, and new ones start, crash or
     * warm up, the number of replicas that was right before stays right.
     */
    @Test
    void keepsReplicasDuringRolloutInSafeMode() {
        int rollouts = 0;
        HorizontalPodAutoscalerSpec spec = new HorizontalPodAutoscalerSpec();
        for (int i = 0; i < 400; i++) {
            if (i % 20 == 0) {
                spec = parseSpec("minReplicas: 1\nmaxReplicas: 100\nmetrics: [%s]".formatted(randomMetric()));
            }
            int replicas = 1 + random.nextInt(20);
            int each = 1 + random.nextInt(1500);
            ScalingHistory history = ScalingHistory.NONE.withRecommendation(
                    replicas, PodMetricsFixture.NOW.minusSeconds(900), Duration.ofHours(1));
            if (decide(spec, PodMetricsFixture.of(replicas, replicas + "*" + each), history, ScalingMode.SAFE)
                    .changesReplicas()) {
                continue; // it was not right before
            }
            rollouts++;
            String pods = randomRolloutPods(replicas, each, random.nextBoolean());
            DesiredReplicas decision = decide(spec, PodMetricsFixture.of(replicas, pods), history, ScalingMode.SAFE);

            assertThat(decision.replicas())
                    .as("%s with %s", spec.getMetrics(), pods)
                    .isEqualTo(replicas);
        }
        assertThat(rollouts).isGreaterThan(10);
    }

    /** A moment of it: old and new pods that are ready, and new ones that are not. */
    private String randomRolloutPods(int replicas, int each, boolean shared) {
        int serving = Math.max(1, replicas - random.nextInt(1 + replicas / 2) + random.nextInt(1 + replicas / 2));
        int warming = random.nextInt(serving);
        int settled = serving - warming;
        int load = shared ? replicas * each / serving : each;
        String crashing = random.nextBoolean() ? "c" : "!";
        return String.format(
                        Locale.ROOT,
                        "%d*%d %d*%dw %d*%d%s %d*p %d*%dd",
                        settled,
                        load,
                        warming,
                        load + random.nextInt(4000),
                        random.nextInt(3),
                        random.nextInt(4000),
                        crashing,
                        random.nextInt(3),
                        random.nextInt(3),
                        load)
                .strip();
    }
}
