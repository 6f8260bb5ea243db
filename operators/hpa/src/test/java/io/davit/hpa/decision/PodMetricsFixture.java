package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A workload whose pods each request one core, with what they use. Every metric of pods gives the same values.
 *
 * @param nonPodMetrics the values of metrics that are not of pods, by name
 */
public record PodMetricsFixture(Workload workload, Map<String, Sample> samples, Map<String, List<Long>> nonPodMetrics)
        implements Metrics {

    public static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    private static final Duration SAMPLE_WINDOW = Duration.ofSeconds(10);
    private static final Pattern GROUP_PATTERN =
            Pattern.compile("(?:(?<times>\\d+)\\*)?(?<used>\\d*)\\??(?:/(?<request>\\d+|-))?(?<life>[!jwyncpxsdu]?)");

    /**
     * @param podNotation some pods after the other: {@code 500} runs and uses 500 thousandths of what it requests, {@code 3*500} are three of them,
     *     {@code ?} has no metric, {@code 500/200} requests 200 thousandths, {@code 500/-} nothing, and {@code 500!} is {@linkplain PodState starting}
     */
    public static PodMetricsFixture of(int replicas, String podNotation) {
        return of(replicas, replicas, podNotation);
    }

    /** @param existing the replicas that there are now */
    static PodMetricsFixture of(int replicas, int existing, String podNotation) {
        List<Pod> pods = new ArrayList<>();
        Map<String, Sample> samples = new LinkedHashMap<>();
        for (String each : podNotation.isBlank() ? new String[0] : podNotation.split(" ")) {
            Matcher some = GROUP_PATTERN.matcher(each);
            if (!some.matches()) {
                throw new IllegalArgumentException(each);
            }
            int times = some.group("times") == null ? 1 : Integer.parseInt(some.group("times"));
            for (int i = 0; i < times; i++) {
                String name = "pod-" + pods.size();
                pods.add(pod(name, PodState.of(some.group("life")), some.group("request")));
                if (!some.group("used").isEmpty()) {
                    samples.put(name, new Sample(Long.parseLong(some.group("used")), NOW, SAMPLE_WINDOW));
                }
            }
        }
        return new PodMetricsFixture(
                new Workload("default", replicas, existing, new LabelSelector(), pods), samples, new LinkedHashMap<>());
    }

    /**
     * Where a pod is in its life.
     *
     * @param startedSecondsAgo seconds ago
     * @param transitionSecondsAgo how many seconds ago it became ready, or ceased to be
     */
    private record PodState(
            String phase, @Nullable Boolean ready, int startedSecondsAgo, int transitionSecondsAgo, boolean deleted) {

        private static final int SECONDS_PER_HOUR = 3600;

        static PodState of(String letter) {
            return switch (letter) {
                case "" -> new PodState("Running", true, SECONDS_PER_HOUR, SECONDS_PER_HOUR, false);
                case "!" -> new PodState("Running", false, 20, 20, false);
                case "j" -> new PodState("Running", true, 60, 5, false); // just ready
                case "w" -> new PodState("Running", true, 60, 40, false); // warming up
                case "y" -> new PodState("Running", true, 120, 100, false); // young
                case "n" ->
                    new PodState("Running", false, SECONDS_PER_HOUR, SECONDS_PER_HOUR - 10, false); // never ready
                case "c" -> new PodState("Running", false, SECONDS_PER_HOUR, 600, false); // crashed
                case "u" -> new PodState("Running", null, SECONDS_PER_HOUR, 0, false); // unknown
                case "p" -> new PodState("Pending", false, 5, 5, false);
                case "x" -> new PodState("Failed", false, SECONDS_PER_HOUR, SECONDS_PER_HOUR, false);
                case "s" -> new PodState("Succeeded", false, SECONDS_PER_HOUR, SECONDS_PER_HOUR, false);
                case "d" -> new PodState("Running", true, SECONDS_PER_HOUR, SECONDS_PER_HOUR, true);
                default -> throw new IllegalArgumentException(letter);
            };
        }
    }

    private static Pod pod(String name, PodState state, @Nullable String request) {
        ContainerBuilder container =
                new ContainerBuilder().withName("app").withNewResources().endResources();
        if (!"-".equals(request)) {
            Quantity requested = new Quantity(request == null ? "1" : request + "m");
            container
                    .editResources()
                    .addToRequests("cpu", requested)
                    .addToRequests("memory", requested)
                    .endResources();
        }
        PodBuilder pod = new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withDeletionTimestamp(state.deleted() ? NOW.toString() : null)
                .endMetadata()
                .withNewSpec()
                .withContainers(container.build())
                .endSpec()
                .withNewStatus()
                .withPhase(state.phase())
                .withStartTime(NOW.minusSeconds(state.startedSecondsAgo()).toString())
                .endStatus();
        if (state.ready() != null) {
            pod.editStatus()
                    .withConditions(new PodConditionBuilder()
                            .withType("Ready")
                            .withStatus(state.ready() ? "True" : "False")
                            .withLastTransitionTime(NOW.minusSeconds(state.transitionSecondsAgo())
                                    .toString())
                            .build())
                    .endStatus();
        }
        return pod.build();
    }

    @Override
    public Map<String, Sample> resourceMetric(
            String namespace, LabelSelector pods, String resource, @Nullable String container) throws MissingException {
        if (samples.isEmpty()) {
            throw new MissingException("no metrics returned from resource metrics API");
        }
        return samples;
    }

    @Override
    public Map<String, Sample> podsMetric(String namespace, LabelSelector pods, MetricIdentifier metric)
            throws MissingException {
        if (samples.isEmpty()) {
            throw new MissingException("no metrics returned from custom metrics API");
        }
        return samples;
    }

    @Override
    public Sample objectMetric(String namespace, CrossVersionObjectReference object, MetricIdentifier metric)
            throws MissingException {
        return externalMetric(namespace, metric).getFirst();
    }

    @Override
    public List<Sample> externalMetric(String namespace, MetricIdentifier metric) throws MissingException {
        List<Long> values = nonPodMetrics.getOrDefault(metric.getName(), List.of());
        if (values.isEmpty()) {
            throw new MissingException("no metrics returned from external metrics API");
        }
        return values.stream()
                .map(value -> new Sample(value, NOW, SAMPLE_WINDOW))
                .toList();
    }
}
