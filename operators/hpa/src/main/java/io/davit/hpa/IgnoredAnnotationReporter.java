package io.davit.hpa;

import io.davit.hpa.prometheus.DirectMetricsSource;
import io.davit.hpa.recording.HpaRecording;
import io.davit.hpa.recording.LoadSeries;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Reports the annotations of HPAs that have no effect as Warning Events. */
public final class IgnoredAnnotationReporter {

    private static final String ANNOTATION_PREFIX = "hpa.davit.io/";

    /** Shorter than the hour for which the API server retains an Event. */
    private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(30);

    private final Cluster cluster;
    private final Map<Key, Report> lastReports = new ConcurrentHashMap<>();

    private record Report(String uid, List<String> messages, Instant reportedAt) {}

    IgnoredAnnotationReporter(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns a message for each annotation that has no effect while the given controller is in charge. */
    public static List<String> warningsFor(HorizontalPodAutoscaler hpa, ActiveHpaController controller) {
        Map<String, String> annotations =
                new TreeMap<>(Objects.requireNonNullElse(hpa.getMetadata().getAnnotations(), Map.of()));
        return annotations.entrySet().stream()
                .filter(each -> each.getKey().startsWith(ANNOTATION_PREFIX)
                        || each.getKey().contains("." + ANNOTATION_PREFIX))
                .filter(each -> !each.getKey().equals(HpaRecording.HISTORY_ANNOTATION))
                .flatMap(each -> ignoreReason(hpa, each.getKey(), each.getValue(), controller)
                        .map(cause -> "The annotation %s has no effect: %s".formatted(each.getKey(), cause))
                        .stream())
                .toList();
    }

    private static Optional<String> ignoreReason(
            HorizontalPodAutoscaler hpa, String key, String value, ActiveHpaController controller) {
        if (controller == ActiveHpaController.OTHER) {
            return Optional.of(
                    "this HPA is managed by the cluster's own controller; use an Autoscaler resource instead");
        }
        if (key.equals(HpaRecording.SAFE_MODE_ANNOTATION) || key.equals(HpaRecording.RECORD_ANNOTATION)) {
            return reasonIfIneffective(
                    value.equals("true") || value.equals("false"), "its value must be \"true\" or \"false\"");
        }
        if (!key.equals(DirectMetricsSource.SCRAPE_ANNOTATION)
                && !key.startsWith(DirectMetricsSource.QUERY_ANNOTATION_PREFIX)) {
            return reasonIfIneffective(key.equals(PauseHandler.PAUSED_ANNOTATION), "it is unknown");
        }
        if (controller == ActiveHpaController.CONTROL_PLANE) {
            return Optional.of("only the standalone HPA operator supports it");
        }
        List<String> metrics =
                hpa.getSpec().getMetrics().stream().map(LoadSeries::metricId).toList();
        if (key.equals(DirectMetricsSource.SCRAPE_ANNOTATION)) {
            return reasonIfIneffective(
                    metrics.stream().anyMatch(id -> id.startsWith("Pods/")), "the spec has no Pods metric");
        }
        String name = key.substring(DirectMetricsSource.QUERY_ANNOTATION_PREFIX.length());
        return reasonIfIneffective(
                Stream.of("Pods/", "Object/", "External/").anyMatch(type -> metrics.contains(type + name)),
                "the spec has no Pods, Object or External metric named " + name);
    }

    private static Optional<String> reasonIfIneffective(boolean isEffective, String cause) {
        return isEffective ? Optional.empty() : Optional.of(cause);
    }

    void report(HorizontalPodAutoscaler hpa, ActiveHpaController controller) {
        Report report = new Report(hpa.getMetadata().getUid(), warningsFor(hpa, controller), cluster.now());
        Report last = lastReports.get(Key.of(hpa));
        if (report.messages().isEmpty()) {
            forget(Key.of(hpa));
        } else if (last == null
                || !last.uid().equals(report.uid())
                || !last.messages().equals(report.messages())
                || last.reportedAt().plus(REPEAT_INTERVAL).isBefore(report.reportedAt())) {
            lastReports.put(Key.of(hpa), report);
            report.messages()
                    .forEach(message -> cluster.events()
                            .from("davit-hpa")
                            .rateLimitedBy(hpa.getMetadata().getUid() + "/" + "AnnotationIgnored")
                            .warning(hpa, "AnnotationIgnored", message));
        }
    }

    void forget(Key hpa) {
        lastReports.remove(hpa);
    }
}
