package io.davit.hpa.replay;

import io.davit.hpa.recording.LoadSeries;
import io.davit.hpa.recording.LoadSeries.Point;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleUnaryOperator;

/** Generates synthetic loads. */
final class SyntheticLoads {

    /** A Monday, so that schedules for weekdays apply. */
    private static final Instant START_TIME = Instant.parse("2000-01-03T00:00:00Z");

    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(15);
    private static final double MINUTES_PER_DAY = 1440;

    private SyntheticLoads() {}

    /**
     * Generates a load that ranges from the workload's minimum to nearly its maximum replicas.
     *
     * @param kind {@code steps}, {@code spike} or {@code daily}
     * @param requests the per-pod request by {@linkplain LoadSeries#metricId metric}
     */
    static Map<String, LoadSeries> generate(String kind, HorizontalPodAutoscalerSpec spec, Map<String, Long> requests) {
        double min = Objects.requireNonNullElse(spec.getMinReplicas(), 1);
        double range = 0.9 * spec.getMaxReplicas() - min;
        return switch (kind) {
            case "steps" -> sample(120, minute -> min + range * stepLoad(minute), spec, requests);
            case "spike" ->
                sample(120, minute -> min + range * (minute % 20 >= 10 && minute % 20 < 12 ? 1 : 0.2), spec, requests);
            case "daily" ->
                sample(
                        MINUTES_PER_DAY,
                        minute -> min + range * (1 - Math.cos(2 * Math.PI * minute / MINUTES_PER_DAY)) / 2,
                        spec,
                        requests);
            default -> throw new IllegalArgumentException(kind);
        };
    }

    private static double stepLoad(double minute) {
        return new double[] {0, 0.5, 1, 0.5, 0}[(int) (minute / 24)];
    }

    /** Samples a load function, adding 5% deterministic noise. */
    private static Map<String, LoadSeries> sample(
            double minutes,
            DoubleUnaryOperator replicas,
            HorizontalPodAutoscalerSpec spec,
            Map<String, Long> requests) {
        Map<String, LoadSeries> loads = new LinkedHashMap<>();
        // Without metrics, the load only sets the period during which schedules are simulated.
        Map<String, Long> capacities =
                spec.getMetrics().isEmpty() ? Map.of("", 0L) : ReplicaCapacity.byMetric(spec, requests);
        capacities.forEach((metric, capacity) -> {
            List<Point> points = new ArrayList<>();
            for (Duration at = Duration.ZERO; at.toSeconds() < minutes * 60; at = at.plus(SAMPLE_INTERVAL)) {
                double minute = at.toSeconds() / 60.0;
                double noise = 1 + 0.03 * Math.sin(minute * 2.1) + 0.02 * Math.sin(minute * 7.3);
                points.add(new Point(START_TIME.plus(at), (long) (replicas.applyAsDouble(minute) * noise * capacity)));
            }
            loads.put(metric, new LoadSeries(requests.getOrDefault(metric, 0L), points));
        });
        return loads;
    }
}
