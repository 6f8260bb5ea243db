package io.davit.hpa.recording;

import io.davit.hpa.decision.MetricResult;
import io.davit.hpa.decision.Sample;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The load over time for one metric: the total usage of all pods, or the value of an object metric per pod.
 *
 * @param milliRequest the per-pod request in milli-units; 0 unless the target is a utilization
 * @param points the changes in load, each of which holds until the next
 */
public record LoadSeries(long milliRequest, List<Point> points) {

    public static final LoadSeries NONE = new LoadSeries(0, List.of());

    private static final int MAX_POINTS = 240;
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(30);

    /** Changes smaller than 1/50 are ignored. */
    private static final long CHANGE_THRESHOLD_DIVISOR = 50;

    public LoadSeries {
        points = List.copyOf(points);
    }

    /**
     * @param milliValue the value in milli-units
     */
    public record Point(Instant timestamp, long milliValue) {}

    /** Returns the key that identifies a metric in a recording. */
    public static String metricId(MetricSpec spec) {
        return spec.getType() + "/"
                + switch (String.valueOf(spec.getType())) {
                    case "Resource" -> spec.getResource().getName();
                    case "ContainerResource" ->
                        spec.getContainerResource().getContainer() + "/"
                                + spec.getContainerResource().getName();
                    case "Pods" -> spec.getPods().getMetric().getName();
                    case "Object" -> spec.getObject().getMetric().getName();
                    case "External" -> spec.getExternal().getMetric().getName();
                    default -> "";
                };
    }

    public static MetricTarget metricTarget(MetricSpec spec) {
        return switch (spec.getType()) {
            case "Resource" -> spec.getResource().getTarget();
            case "ContainerResource" -> spec.getContainerResource().getTarget();
            case "Pods" -> spec.getPods().getTarget();
            case "Object" -> spec.getObject().getTarget();
            default -> spec.getExternal().getTarget();
        };
    }

    /** Returns a copy with the metric's latest value. */
    public LoadSeries append(MetricResult.Proposed result, int replicas, Instant now) {
        long requested =
                result.requests().values().stream().mapToLong(Long::longValue).sum();
        long each =
                result.requests().isEmpty() ? 0 : requested / result.requests().size();
        return new LoadSeries(each, append(new Point(now, totalMilliValue(result, replicas))));
    }

    private static long totalMilliValue(MetricResult.Proposed result, int replicas) {
        if (result.total() != null && metricTarget(result.spec()).getAverageValue() != null) {
            return result.total().milliValue();
        }
        return result.samples().isEmpty()
                ? result.proposal().milliValue() * Math.max(1, replicas)
                : result.samples().values().stream()
                        .mapToLong(Sample::milliValue)
                        .sum();
    }

    private List<Point> append(Point next) {
        if (!points.isEmpty()) {
            Point last = points.getLast();
            boolean isTooSoon = next.timestamp().isBefore(last.timestamp().plus(MIN_INTERVAL));
            if (isTooSoon
                    || Math.abs(next.milliValue() - last.milliValue())
                            <= last.milliValue() / CHANGE_THRESHOLD_DIVISOR) {
                return points;
            }
        }
        List<Point> all = new ArrayList<>(points);
        all.add(next);
        return all.size() > MAX_POINTS ? all.subList(all.size() - MAX_POINTS, all.size()) : all;
    }
}
