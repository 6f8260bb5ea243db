package io.davit.hpa.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.autoscaler.AutoscalerDecision;
import io.davit.hpa.autoscaler.AutoscalerState;
import io.davit.hpa.autoscaler.AutoscalerStatuses;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvaluationTest {

    @ParameterizedTest
    @CsvSource({
        "InvalidSpec,0,true",
        "FailedGetScale,59,false",
        "FailedGetScale,60,true",
        "TargetConflict,60,true",
        "Paused,3600,false"
    })
    void stallsIfItCannotScale(String reason, int seconds, boolean isStalled) {
        Evaluation evaluation = new Evaluation(
                AutoscalerStatuses.NONE,
                List.of(Evaluation.condition(Evaluation.ABLE_TO_SCALE_CONDITION, false, reason, "")));

        assertThat(evaluation.isStalled(
                        evaluation.isUnableToScale() ? Instant.EPOCH : null, Instant.ofEpochSecond(seconds)))
                .isEqualTo(isStalled);
    }

    @ParameterizedTest
    @CsvSource({"59,false", "60,true"})
    void stallsIfAMetricKeepsFailing(int seconds, boolean isStalled) {
        Evaluation evaluation = new Evaluation(
                new Autoscaler.Status(0, 0, null, null, Instant.EPOCH, null, null, null),
                List.of(Evaluation.condition(Evaluation.SCALING_ACTIVE_CONDITION, false, "FailedGetMetric", "")));

        assertThat(evaluation.isStalled(null, Instant.ofEpochSecond(seconds))).isEqualTo(isStalled);
    }

    @Test
    void namesThePodThatBlocksAScaleDown() {
        Autoscaler autoscaler = new KubernetesSerialization().unmarshal("spec: {maxReplicas: 9}", Autoscaler.class);
        AutoscalerDecision decision = new AutoscalerDecision(
                3, 3, "", null, List.of(), null, null, "pod web-0 has no metrics", false, AutoscalerState.NONE);

        assertThat(Evaluation.conditionsFor(autoscaler, decision, List.of()))
                .contains(Evaluation.condition(
                        "ScalingLimited",
                        true,
                        "PodsWithoutMetrics",
                        "the workload is not scaled down while pod web-0 has no metrics"));
    }
}
