package io.davit.hpa.replay;

import io.davit.hpa.decision.Sample;
import io.davit.hpa.recording.LoadSeries;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import java.util.LinkedHashMap;
import java.util.Map;

/** Calculates the load that one replica handles at each metric's target. */
final class ReplicaCapacity {

    private ReplicaCapacity() {}

    /**
     * Returns the capacity in milli-units, by {@linkplain LoadSeries#metricId metric}.
     *
     * @param requests the per-pod request by metric
     */
    static Map<String, Long> byMetric(HorizontalPodAutoscalerSpec spec, Map<String, Long> requests) {
        Map<String, Long> capacities = new LinkedHashMap<>();
        for (MetricSpec metric : spec.getMetrics()) {
            String id = LoadSeries.metricId(metric);
            MetricTarget target = LoadSeries.metricTarget(metric);
            Quantity value = target.getAverageValue() == null ? target.getValue() : target.getAverageValue();
            long capacity = value == null
                    ? requests.getOrDefault(id, 0L) * target.getAverageUtilization() / 100
                    : Sample.toMilli(value);
            capacities.put(id, Math.max(1, capacity));
        }
        return capacities;
    }

    /** Returns whether the value is not divided among the replicas, as with a latency. */
    static boolean hasValueTarget(MetricSpec metric) {
        return LoadSeries.metricTarget(metric).getValue() != null;
    }
}
