package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatusBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of evaluating one metric of an HPA. */
public sealed interface MetricResult {

    MetricSpec spec();

    /** Returns the entry for the HPA's {@code status.currentMetrics}. */
    MetricStatus status();

    /** Returns the running pods that the proposal had to do without. */
    default List<String> unmeasuredPods() {
        return List.of();
    }

    /**
     * A metric that produced a replica proposal.
     *
     * @param name the metric's name in reasons and conditions
     * @param podClassifications how each pod was classified; empty unless the metric is per pod
     * @param samples the samples by pod
     * @param requests the resource requests in milli-units by pod, for a utilization target
     * @param total the value of an object or external metric; null if the metric is per pod
     */
    record Proposed(
            MetricSpec spec,
            String name,
            Proposal proposal,
            MetricStatus status,
            Map<String, PodClassification> podClassifications,
            Map<String, Sample> samples,
            Map<String, Long> requests,
            @Nullable Sample total)
            implements MetricResult {

        @Override
        public List<String> unmeasuredPods() {
            return podClassifications.entrySet().stream()
                    .filter(pod -> pod.getValue() == PodClassification.UNMEASURED)
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    /** A metric that could not be evaluated. */
    record Failed(MetricSpec spec, MetricEvaluationException problem) implements MetricResult {

        @Override
        public MetricStatus status() {
            return new MetricStatusBuilder().withType("").build();
        }

        /** Returns the cause. */
        public @Nullable String reason() {
            return problem.getMessage();
        }
    }
}
