package io.davit.hpa.replay;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.autoscaling.Trigger;
import io.davit.hpa.autoscaler.AutoscalerSpecs;
import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.decision.Sample;
import io.davit.hpa.prometheus.Prometheus;
import io.davit.hpa.recording.LoadSeries;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The load that Prometheus has recorded during a time range.
 *
 * @param queries PromQL queries by the name of a metric or trigger, which replace the autoscaler's own
 */
public record PrometheusLoadSource(Prometheus server, Instant from, Instant to, Map<String, String> queries) {

    /** The name of the query for the past replica count. */
    private static final String REPLICAS_QUERY_NAME = "replicas";

    private static final Duration MAX_DURATION = Duration.ofDays(92);

    public PrometheusLoadSource {
        Duration length = Duration.between(from, to);
        if (length.toMinutes() < 1 || length.compareTo(MAX_DURATION) > 0) {
            throw new ReplayException(
                    "the time range must be between a minute and %d days long".formatted(MAX_DURATION.toDays()));
        }
        from = from.truncatedTo(ChronoUnit.MINUTES); // query frontends align their steps
        queries = Map.copyOf(queries);
    }

    /** The values of a trigger without a query come from the operator's own metrics. */
    Map<String, LoadSeries> read(Autoscaler autoscaler, Map<String, Long> requests) {
        String namespace = autoscaler.getMetadata().getNamespace();
        Map<String, Trigger.Prometheus> customQueries = new HashMap<>();
        for (Trigger trigger : AutoscalerSpecs.triggers(autoscaler.getSpec())) {
            customQueries.put(
                    "External/" + trigger.name(),
                    trigger.prometheus() != null
                            ? trigger.prometheus()
                            : new Trigger.Prometheus(
                                    "max(davit_autoscaler_trigger_value{namespace='%s',autoscaler='%s',trigger='%s'})"
                                            .formatted(
                                                    namespace,
                                                    autoscaler.getMetadata().getName(),
                                                    trigger.name()),
                                    null));
        }
        return read(namespace, AutoscalerSpecs.asHpa(autoscaler.getSpec()), customQueries, requests);
    }

    /** The queries in annotations are not used, because the controller filters their series by pods and selectors. */
    Map<String, LoadSeries> read(HorizontalPodAutoscaler hpa, Map<String, Long> requests) {
        return read(hpa.getMetadata().getNamespace(), hpa.getSpec(), Map.of(), requests);
    }

    private Map<String, LoadSeries> read(
            String namespace,
            HorizontalPodAutoscalerSpec spec,
            Map<String, Trigger.Prometheus> customQueries,
            Map<String, Long> requests) {
        List<String> names =
                spec.getMetrics().stream().map(PrometheusLoadSource::metricName).toList();
        for (String name : queries.keySet()) {
            if (!name.equals(REPLICAS_QUERY_NAME) && !names.contains(name)) {
                throw new ReplayException(
                        "--query %s matches none of the metrics and triggers %s".formatted(name, names));
            }
        }
        Map<String, LoadSeries> loads = new LinkedHashMap<>();
        for (MetricSpec metric : spec.getMetrics()) {
            String id = LoadSeries.metricId(metric);
            Map<Instant, Double> values =
                    query(namespace, metricName(metric), customQueries.get(id), "the total of " + id);
            if (ReplicaCapacity.hasValueTarget(metric)) {
                Map<Instant, Double> replicas = query(
                        namespace, REPLICAS_QUERY_NAME, null, "the past replica count, on which " + id + " depended");
                values.replaceAll((time, value) -> value * Math.max(1, replicas.getOrDefault(time, Double.NaN)));
            }
            loads.put(id, new LoadSeries(requests.getOrDefault(id, 0L), toPoints(values)));
        }
        // Without metrics, the load only sets the period during which schedules are simulated.
        return loads.isEmpty() ? Map.of("", new LoadSeries(0, toPoints(Map.of()))) : loads;
    }

    private static String metricName(MetricSpec metric) {
        return LoadSeries.metricId(metric).substring(metric.getType().length() + 1);
    }

    private Map<Instant, Double> query(
            String namespace, String name, Trigger.@Nullable Prometheus customQuery, String description) {
        String query = queries.getOrDefault(name, customQuery == null ? null : customQuery.query());
        boolean nonFiniteAsZero = customQuery != null && Boolean.TRUE.equals(customQuery.nonFiniteAsZero());
        if (query == null) {
            throw new ReplayException("specify --query %s=PROMQL for %s".formatted(name, description));
        }
        try {
            Map<Instant, Double> values = server.apiForNamespace(namespace)
                    .queryRange(query, from, to, Simulation.SYNC_PERIOD, nonFiniteAsZero);
            if (values.values().stream().noneMatch(Double::isFinite)) {
                throw new ReplayException(
                        "Prometheus has no value for %s between %s and %s: specify another query with --query %s=PROMQL"
                                .formatted(query, from, to, name));
            }
            return values;
        } catch (MissingException e) {
            throw new ReplayException(name + ": " + e.getMessage());
        }
    }

    private List<LoadSeries.Point> toPoints(Map<Instant, Double> values) {
        List<LoadSeries.Point> points = new ArrayList<>();
        for (Instant time = from; !time.isAfter(to); time = time.plus(Simulation.SYNC_PERIOD)) {
            double value = values.getOrDefault(time, Double.NaN);
            points.add(new LoadSeries.Point(
                    time, Double.isFinite(value) && value >= 0 ? Sample.toMilli(value) : Simulation.UNAVAILABLE_LOAD));
        }
        return points;
    }
}
