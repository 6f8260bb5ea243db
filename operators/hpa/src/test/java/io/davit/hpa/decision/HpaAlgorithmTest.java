package io.davit.hpa.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.hpa.decision.ScalingHistory.Recommendation;
import io.davit.hpa.decision.ScalingHistory.ScaleEvent;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ContainerResourceMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ExternalMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingPolicy;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ObjectMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.PodsMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ResourceMetricSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Kubernetes' documented rules, each with its cases in {@code rules.txt}. */
class HpaAlgorithmTest {

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("cases")
    void computesTheExpectedReplicas(String rule, String text) {
        Case given = Case.of(text);

        DesiredReplicas decision = given.decide();

        assertThat(decision.replicas()).as(rule).isEqualTo(given.replicas());
        assertThat(decision.conditions().stream()
                        .filter(each -> !each.reason().equals("ValidMetricFound"))
                        .map(Condition::reason)
                        .collect(Collectors.joining(" ")))
                .as(rule)
                .isEqualTo(given.reasons());
    }

    static Stream<Arguments> cases() throws IOException {
        try (InputStream file = Objects.requireNonNull(HpaAlgorithmTest.class.getResourceAsStream("rules.txt"))) {
            List<Arguments> cases = new ArrayList<>();
            String rule = "";
            for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .toList()) {
                if (line.startsWith("# ")) {
                    rule = line.substring(2);
                } else if (!line.isEmpty()) {
                    cases.add(Arguments.of(rule, line.replaceAll(" +", " ")));
                }
            }
            return cases.stream();
        }
    }

    /** The columns of a line. */
    private record Case(
            String metrics,
            String autoscaler,
            String behavior,
            String current,
            String pods,
            String historyNotation,
            int replicas,
            String reasons) {

        static Case of(String line) {
            String[] cells = line.split("\\|", -1);
            for (int i = 0; i < cells.length; i++) {
                cells[i] = cells[i].strip();
            }
            return new Case(
                    cells[0], cells[1], cells[2], cells[3], cells[4], cells[5], Integer.parseInt(cells[6]), cells[7]);
        }

        DesiredReplicas decide() {
            String[] counts = current.split("/");
            int current = Integer.parseInt(counts[0]);
            PodMetricsFixture measured =
                    PodMetricsFixture.of(current, Integer.parseInt(counts[counts.length - 1]), pods);
            List<String> options = List.of(autoscaler.split(" "));
            String[] bounds = options.getFirst().split("-");
            HorizontalPodAutoscalerSpec spec = new HorizontalPodAutoscalerSpec();
            spec.setMinReplicas(Integer.parseInt(bounds[0]));
            spec.setMaxReplicas(Integer.parseInt(bounds[1]));
            for (String metric : metrics.split(";")) {
                String name = "metric-" + spec.getMetrics().size();
                spec.getMetrics().add(parseMetric(metric.split(" "), name, measured.nonPodMetrics()));
            }
            spec.setBehavior(behavior.isEmpty() ? null : parseBehavior());
            return DesiredReplicas.of(
                    spec,
                    measured.workload(),
                    measured,
                    parseHistory(current),
                    HpaSettings.DEFAULT,
                    options.contains("safe") ? ScalingMode.SAFE : ScalingMode.STANDARD,
                    options.contains("zero"),
                    PodMetricsFixture.NOW);
        }

        /** @param words such as {@code cpu 80%}, {@code pods 10}, {@code external 30 of 100+70} for an average, and {@code object =30 of 170} for a value */
        private static MetricSpec parseMetric(String[] words, String name, Map<String, List<Long>> shared) {
            if (words.length > 2 && !words[3].equals("?")) {
                shared.put(
                        name,
                        Stream.of(words[3].split("\\+")).map(Long::valueOf).toList());
            }
            String amount = words[1].replaceAll("[=m%]", "");
            MetricTarget target = words[1].endsWith("%")
                    ? new MetricTarget(Integer.valueOf(amount), null, "Utilization", null)
                    : words[1].startsWith("=")
                            ? new MetricTarget(null, null, "Value", new Quantity(amount, "m"))
                            : new MetricTarget(null, new Quantity(amount, "m"), "AverageValue", null);
            MetricIdentifier metric = new MetricIdentifier(name, null);
            MetricSpec spec = new MetricSpec();
            switch (words[0]) {
                case "pods" -> {
                    spec.setType("Pods");
                    spec.setPods(new PodsMetricSource(metric, target));
                }
                case "object" -> {
                    spec.setType("Object");
                    spec.setObject(new ObjectMetricSource(
                            new CrossVersionObjectReference("v1", "Service", "web"), metric, target));
                }
                case "external" -> {
                    spec.setType("External");
                    spec.setExternal(new ExternalMetricSource(metric, target));
                }
                case "app:cpu" -> {
                    spec.setType("ContainerResource");
                    spec.setContainerResource(new ContainerResourceMetricSource("app", "cpu", target));
                }
                default -> {
                    spec.setType("Resource");
                    spec.setResource(new ResourceMetricSource(words[0], target));
                }
            }
            return spec;
        }

        /** Of {@code up window=60 select=Min pods=2/60 percent=50/60 tolerance=50m;down window=0}. */
        private HorizontalPodAutoscalerBehavior parseBehavior() {
            HorizontalPodAutoscalerBehavior both = new HorizontalPodAutoscalerBehavior();
            for (String direction : behavior.split(";")) {
                HPAScalingRules rules = new HPAScalingRules();
                String[] words = direction.split(" ");
                for (String word : List.of(words).subList(1, words.length)) {
                    String[] parts = word.split("[=/]");
                    switch (parts[0]) {
                        case "window" -> rules.setStabilizationWindowSeconds(Integer.valueOf(parts[1]));
                        case "select" -> rules.setSelectPolicy(parts[1]);
                        case "tolerance" -> rules.setTolerance(new Quantity(parts[1]));
                        default ->
                            rules.getPolicies()
                                    .add(new HPAScalingPolicy(
                                            Integer.valueOf(parts[2]),
                                            parts[0].equals("pods") ? "Pods" : "Percent",
                                            Integer.valueOf(parts[1])));
                    }
                }
                if (words[0].equals("up")) {
                    both.setScaleUp(rules);
                } else {
                    both.setScaleDown(rules);
                }
            }
            return both;
        }

        /** Of {@code 5@30} for 5 replicas that were asked for 30 seconds ago, {@code +2@30} for a change, and {@code new} for the first sight. */
        private ScalingHistory parseHistory(int current) {
            if (historyNotation.equals("new")) {
                return ScalingHistory.NONE;
            }
            List<Recommendation> recommendations = new ArrayList<>();
            List<ScaleEvent> changes = new ArrayList<>();
            for (String each : historyNotation.isEmpty() ? new String[0] : historyNotation.split(" ")) {
                String[] pair = each.split("@");
                int value = Integer.parseInt(pair[0]);
                if (pair[0].startsWith("+") || pair[0].startsWith("-")) {
                    changes.add(new ScaleEvent(PodMetricsFixture.NOW.minusSeconds(Integer.parseInt(pair[1])), value));
                } else {
                    recommendations.add(
                            new Recommendation(PodMetricsFixture.NOW.minusSeconds(Integer.parseInt(pair[1])), value));
                }
            }
            if (recommendations.isEmpty()) {
                recommendations.add(new Recommendation(PodMetricsFixture.NOW.minusSeconds(4000), current));
            }
            return new ScalingHistory(recommendations, changes);
        }
    }
}
