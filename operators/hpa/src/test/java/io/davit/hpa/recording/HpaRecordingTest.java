package io.davit.hpa.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.PodMetricsFixture;
import io.davit.hpa.decision.ScalingHistory.Recommendation;
import io.davit.hpa.decision.ScalingMode;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HpaRecordingTest {

    private static final Instant LATER = PodMetricsFixture.NOW.plusSeconds(120);

    private final HorizontalPodAutoscaler autoscaler = Serialization.unmarshal("""
            metadata: {name: web, annotations: {hpa.davit.io/record: "true"}}
            spec:
              maxReplicas: 10
              metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 100}}}]
            """, HorizontalPodAutoscaler.class);

    private HpaRecording withDecision(HpaRecording before, String pods, Instant now) {
        PodMetricsFixture measured = PodMetricsFixture.of(3, pods);
        DesiredReplicas decision = DesiredReplicas.of(
                autoscaler.getSpec(),
                measured.workload(),
                measured,
                before.history(),
                HpaSettings.DEFAULT,
                ScalingMode.STANDARD,
                false,
                now);
        return before.withDecision(decision, now);
    }

    private HpaRecording parseAnnotationLater(String text) {
        autoscaler.getMetadata().getAnnotations().put(HpaRecording.HISTORY_ANNOTATION, text);
        return HpaRecording.of(autoscaler, LATER);
    }

    @Test
    void roundTripsThroughHistoryAnnotation() {
        HpaRecording written = withDecision(
                withDecision(HpaRecording.NONE, "3*2000", PodMetricsFixture.NOW),
                "3*1000",
                PodMetricsFixture.NOW.plusSeconds(60));

        HpaRecording read = parseAnnotationLater(written.serialize());

        assertThat(read.load()).isEqualTo(written.load());
        assertThat(read.load().getOrDefault("Resource/cpu", LoadSeries.NONE).points())
                .extracting(LoadSeries.Point::milliValue)
                .containsExactly(6000L, 3000L);
        assertThat(read.history().recommendations())
                .as("the last was asked for until the end")
                .containsExactly(new Recommendation(PodMetricsFixture.NOW, 6), new Recommendation(LATER, 3));
    }

    @Test
    void serializesIdenticallyUnderConstantLoad() {
        HpaRecording first = withDecision(HpaRecording.NONE, "3*1000", PodMetricsFixture.NOW);

        assertThat(withDecision(first, "3*1000", LATER).serialize()).isEqualTo(first.serialize());
    }

    @Test
    void sizeIsBoundedUnderAnyLoad() {
        HpaRecording recording = HpaRecording.NONE;
        for (int period = 0; period < 500; period++) {
            recording = withDecision(
                    recording, "3*" + (1000 + period % 7 * 300), PodMetricsFixture.NOW.plusSeconds(15L * period));
        }

        assertThat(recording.serialize()).hasSizeLessThan(6_000);
    }

    @Test
    void isEmptyIfDisabledOrUnreadable() {
        String text =
                withDecision(HpaRecording.NONE, "3*1000", PodMetricsFixture.NOW).serialize();

        assertThat(parseAnnotationLater("{\"asked\":[[1]],\"changed\":[],\"load\":{}}"))
                .isEqualTo(HpaRecording.NONE);
        assertThat(parseAnnotationLater("no JSON")).isEqualTo(HpaRecording.NONE);
        autoscaler.getMetadata().setAnnotations(Map.of(HpaRecording.HISTORY_ANNOTATION, text));
        assertThat(HpaRecording.of(autoscaler, LATER)).isEqualTo(HpaRecording.NONE);
    }
}
