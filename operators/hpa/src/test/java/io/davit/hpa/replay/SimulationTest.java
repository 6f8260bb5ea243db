package io.davit.hpa.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.ScalingMode;
import io.davit.hpa.recording.LoadSeries;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulationTest {

    private static final String SPEC_YAML = """
            minReplicas: 2
            maxReplicas: 10
            metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
            """;
    private static final HorizontalPodAutoscalerSpec DEFAULT_SPEC = spec(SPEC_YAML);
    private static final Map<String, Long> REQUESTS = Map.of("Resource/cpu", 200L);

    private static HorizontalPodAutoscalerSpec spec(String yaml) {
        return Serialization.unmarshal(yaml, HorizontalPodAutoscalerSpec.class);
    }

    private static ReplicaCurve simulate(HorizontalPodAutoscalerSpec spec, String load) {
        return Simulation.run(
                spec, ScalingMode.STANDARD, HpaSettings.DEFAULT, SyntheticLoads.generate(load, DEFAULT_SPEC, REQUESTS));
    }

    @Test
    void scalesWithSteppedLoad() {
        ReplicaCurve curve = simulate(DEFAULT_SPEC, "steps");

        assertThat(curve.duration()).isEqualTo(Duration.ofHours(2));
        assertThat(curve.peakReplicas()).isBetween(9, 10);
        assertThat(curve.points().getLast().replicas()).isBetween(2, 3);
        assertThat(curve.flapCount()).isZero();
        assertThat(curve.underprovisionedTime()).isBetween(Duration.ofSeconds(30), Duration.ofMinutes(5));
    }

    @Test
    void reportsTheEffectOfAShorterStabilizationWindow() {
        ReplicaCurve hasty =
                simulate(spec(SPEC_YAML + "behavior: {scaleDown: {stabilizationWindowSeconds: 0}}"), "spike");
        ReplayComparison comparison = new ReplayComparison(simulate(DEFAULT_SPEC, "spike"), hasty);

        assertThat(hasty.flapCount()).isGreaterThan(comparison.currentCurve().flapCount());
        assertThat(hasty.replicaHours()).isLessThan(comparison.currentCurve().replicaHours());
        assertThat(comparison.summary())
                .matches(
                        "With the change, the autoscaler would reverse \\d+ scaling actions instead of 0, peak at .* replica-hours instead of .*");
        assertThat(comparison.toAsciiChart().lines()).hasSizeBetween(15, 20).allMatch(line -> line.length() <= 105);
        assertThat(comparison.toAsciiChart()).contains("+ with the change");
        assertThat(comparison.toSvg()).startsWith("<svg").endsWith("</svg>\n").contains("with the change");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{type: ContainerResource, containerResource: {name: cpu, container: app, target: {averageUtilization: 50}}}",
                "{type: Pods, pods: {metric: {name: hits}, target: {averageValue: 100}}}",
                "{type: Object, object: {describedObject: {kind: Service, name: web}, metric: {name: hits}, target: {value: 100}}}",
                "{type: External, external: {metric: {name: queue}, target: {averageValue: 30}}}"
            })
    void supportsEachMetricType(String metric) {
        HorizontalPodAutoscalerSpec spec = spec("minReplicas: 1\nmaxReplicas: 10\nmetrics: [%s]".formatted(metric));
        Map<String, LoadSeries> load =
                SyntheticLoads.generate("steps", spec, Map.of("ContainerResource/app/cpu", 500L));

        assertThat(Simulation.run(spec, ScalingMode.STANDARD, HpaSettings.DEFAULT, load)
                        .peakReplicas())
                .isBetween(8, 10);
    }

    @Test
    void readsALoadFromCsv() {
        Map<String, LoadSeries> load = LoadCsvParser.read(
                "seconds,cpu\n0,320m\n600,1\n1200,1".getBytes(StandardCharsets.UTF_8),
                List.of("Resource/cpu"),
                REQUESTS);

        assertThat(Simulation.run(DEFAULT_SPEC, ScalingMode.STANDARD, HpaSettings.DEFAULT, load)
                        .peakReplicas())
                .as("1000m / (80 % of 200m)")
                .isEqualTo(7);
    }

    @Test
    void changesFieldsOfASpec() {
        ObjectNode spec = new ObjectMapper().convertValue(DEFAULT_SPEC, ObjectNode.class);

        SpecChange.parse("behavior.scaleDown.stabilizationWindowSeconds=60").apply(spec);
        SpecChange.parse("metrics[0].resource.target.averageUtilization=50").apply(spec);

        assertThat(spec.at("/behavior/scaleDown/stabilizationWindowSeconds").asInt())
                .isEqualTo(60);
        assertThat(spec.at("/metrics/0/resource/target/averageUtilization").asInt())
                .isEqualTo(50);
        assertThatThrownBy(() -> SpecChange.parse("maxReplicas")).hasMessageContaining("is not a valid spec change");
        assertThatThrownBy(() -> SpecChange.parse("metrics[7].type=Pods").apply(spec))
                .hasMessage("the spec has no field metrics.7.type");
    }
}
