package io.davit.hpa.explanation;

import io.davit.hpa.ActiveHpaController;
import io.davit.hpa.IgnoredAnnotationReporter;
import io.davit.hpa.PauseHandler;
import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.HpaConditions;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.ScalingHistory;
import io.davit.hpa.decision.Tolerances;
import io.davit.hpa.metrics.MetricsApiClient;
import io.davit.hpa.metrics.RestMapper;
import io.davit.hpa.recording.HpaRecording;
import io.davit.hpa.recording.LoadSeries;
import io.davit.hpa.scale.ScaleTarget;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the decision that the controller would make now, without changing anything. */
public final class DecisionDryRun {

    /** The request assumed if no pod has one, in milli-units. */
    private static final long DEFAULT_MILLI_REQUEST = 1000;

    private final ClusterClient api;
    private final RestMapper restMapper;
    private final HpaSettings settings;
    private final Instant now;

    public DecisionDryRun(ClusterClient api, HpaSettings settings, Instant now) {
        this.api = api;
        this.restMapper = new RestMapper(api);
        this.settings = settings;
        this.now = now;
    }

    /** Explains the current decision. */
    public String explain(HorizontalPodAutoscaler autoscaler) {
        ActiveHpaController controller = ActiveHpaController.detect(api, now);
        boolean isOther = controller == ActiveHpaController.OTHER;
        HorizontalPodAutoscaler effective = isOther
                ? new HorizontalPodAutoscalerBuilder(autoscaler)
                        .editMetadata()
                        .withAnnotations(Map.<String, String>of())
                        .endMetadata()
                        .build()
                : autoscaler;
        return "%s%nIn charge: %s.%n%s"
                .formatted(
                        explainDecision(effective, !isOther),
                        controller.description(),
                        IgnoredAnnotationReporter.warningsFor(autoscaler, controller).stream()
                                .map("%s.%n"::formatted)
                                .collect(Collectors.joining()));
    }

    private String explainDecision(HorizontalPodAutoscaler autoscaler, boolean canRecord) {
        CrossVersionObjectReference reference = autoscaler.getSpec().getScaleTargetRef();
        String subject = "%s scales %s %s".formatted(Key.of(autoscaler), reference.getKind(), reference.getName());
        ScaleTarget target;
        try {
            target = ScaleTarget.read(api, restMapper, autoscaler);
        } catch (KubernetesClientException e) {
            return subject + ", whose scale cannot be read: " + e.getMessage() + System.lineSeparator();
        }
        if (PauseHandler.isPaused(autoscaler)) {
            return "%s, but is paused by the annotation %s: nothing changes.%n"
                    .formatted(subject, PauseHandler.PAUSED_ANNOTATION);
        }
        DesiredReplicas decision = decide(autoscaler, target);
        Tolerances tolerances = Tolerances.of(autoscaler.getSpec().getBehavior(), settings);
        return "%s, which has %d of %d to %d replicas.%n%s%s"
                .formatted(
                        subject,
                        target.replicas(),
                        autoscaler.getSpec().getMinReplicas(),
                        autoscaler.getSpec().getMaxReplicas(),
                        Explanation.render(decision, tolerances),
                        HpaRecording.isEnabled(autoscaler) || !canRecord
                                ? ""
                                : "%nOnly the history in the status is available. Set the annotation %s=true to record the full history.%n"
                                        .formatted(HpaRecording.RECORD_ANNOTATION));
    }

    private DesiredReplicas decide(HorizontalPodAutoscaler autoscaler, ScaleTarget target) {
        return DesiredReplicas.of(
                autoscaler.getSpec(),
                target.toWorkload(new ListingPodFinder(autoscaler)),
                new MetricsApiClient(api, restMapper, () -> now),
                loadHistory(autoscaler),
                settings,
                HpaRecording.scalingModeOf(autoscaler),
                HpaConditions.isScaledToZero(autoscaler),
                now);
    }

    /** Returns the per-pod request for each utilization target, by {@linkplain LoadSeries#metricId metric}. */
    public Map<String, Long> podRequests(HorizontalPodAutoscaler autoscaler) {
        return podRequests(
                autoscaler.getSpec(), decide(autoscaler, ScaleTarget.read(api, restMapper, autoscaler)), now);
    }

    static Map<String, Long> podRequests(
            HorizontalPodAutoscalerSpec spec, @Nullable DesiredReplicas decision, Instant now) {
        Map<String, Long> requests = new HashMap<>();
        for (MetricSpec metric : spec.getMetrics()) {
            requests.put(LoadSeries.metricId(metric), DEFAULT_MILLI_REQUEST);
        }
        (decision == null ? HpaRecording.NONE : HpaRecording.NONE.withDecision(decision, now))
                .load()
                .forEach((metric, load) -> {
                    if (load.milliRequest() > 0) {
                        requests.put(metric, load.milliRequest());
                    }
                });
        return requests;
    }

    static List<Pod> listPods(ClusterClient api, String namespace, LabelSelector selector) {
        String query = "?labelSelector=" + URLEncoder.encode(LabelSelectors.format(selector), StandardCharsets.UTF_8);
        return api.list(ApiResource.of(Pod.class).path(namespace) + query, Pod.class);
    }

    private ScalingHistory loadHistory(HorizontalPodAutoscaler autoscaler) {
        return HpaRecording.isEnabled(autoscaler)
                ? HpaRecording.of(autoscaler, now).history()
                : ScalingHistory.ofStatus(autoscaler.getStatus(), now);
    }

    private final class ListingPodFinder implements ScaleTarget.PodFinder {

        private final HorizontalPodAutoscaler autoscaler;

        ListingPodFinder(HorizontalPodAutoscaler autoscaler) {
            this.autoscaler = autoscaler;
        }

        @Override
        public List<Pod> select(LabelSelector selector) {
            return listPods(api, autoscaler.getMetadata().getNamespace(), selector);
        }

        @Override
        public List<String> findAutoscalers(List<Pod> pods) {
            return pods.isEmpty()
                    ? List.of()
                    : api.list(
                                    HorizontalPodAutoscaler.class,
                                    autoscaler.getMetadata().getNamespace())
                            .filter(each -> selectsAny(each, pods))
                            .map(each -> Key.of(each).toString())
                            .sorted()
                            .toList();
        }

        private boolean selectsAny(HorizontalPodAutoscaler other, List<Pod> pods) {
            return readSelector(other)
                    .anyMatch(selector -> pods.stream()
                            .anyMatch(pod -> LabelSelectors.matches(
                                    selector, pod.getMetadata().getLabels())));
        }

        /** Returns an empty stream if the target does not exist or is not scalable. */
        private Stream<LabelSelector> readSelector(HorizontalPodAutoscaler other) {
            try {
                String text = ScaleTarget.read(api, restMapper, other).selector();
                return text.isEmpty() ? Stream.empty() : Stream.of(LabelSelectors.parse(text));
            } catch (KubernetesClientException | IllegalArgumentException e) {
                return Stream.empty();
            }
        }
    }
}
