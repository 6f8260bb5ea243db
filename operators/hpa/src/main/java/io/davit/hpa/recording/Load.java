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
 * @param request the per-pod request in milli-units; 0 unless the target is a utilization
 * @param points the changes in load, each of which holds until the next
 */
public record Load(long request, List<Point> points) {

    public static final Load NONE = new Load(0, List.of());

    private static final int MOST = 240;
    private static final Duration APART = Duration.ofSeconds(30);

    /** Changes smaller than 1/50 are ignored. */
    private static final long NOTHING = 50;

    public Load {
        points = List.copyOf(points);
    }

    /**
     * @param milli the value in milli-units
     */
    public record Point(Instant at, long milli) {}

    /** Returns the key that identifies a metric in a recording. */
    public static String id(MetricSpec spec) {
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

    public static MetricTarget target(MetricSpec spec) {
        return switch (spec.getType()) {
            case "Resource" -> spec.getResource().getTarget();
            case "ContainerResource" -> spec.getContainerResource().getTarget();
            case "Pods" -> spec.getPods().getTarget();
            case "Object" -> spec.getObject().getTarget();
            default -> spec.getExternal().getTarget();
        };
    }

    /** Returns a copy with the metric's latest value. */
    public Load with(MetricResult.Asked answer, int replicas, Instant now) {
        long requested =
                answer.requests().values().stream().mapToLong(Long::longValue).sum();
        long each =
                answer.requests().isEmpty() ? 0 : requested / answer.requests().size();
        return new Load(each, with(new Point(now, total(answer, replicas))));
    }

    private static long total(MetricResult.Asked answer, int replicas) {
        if (answer.total() != null && target(answer.spec()).getAverageValue() != null) {
            return answer.total().milli();
        }
        return answer.samples().isEmpty()
                ? answer.proposal().milli() * Math.max(1, replicas)
                : answer.samples().values().stream().mapToLong(Sample::milli).sum();
    }

    private List<Point> with(Point next) {
        if (!points.isEmpty()) {
            Point last = points.getLast();
            boolean isSoon = next.at().isBefore(last.at().plus(APART));
            if (isSoon || Math.abs(next.milli() - last.milli()) <= last.milli() / NOTHING) {
                return points;
            }
        }
        List<Point> all = new ArrayList<>(points);
        all.add(next);
        return all.size() > MOST ? all.subList(all.size() - MOST, all.size()) : all;
    }
}
