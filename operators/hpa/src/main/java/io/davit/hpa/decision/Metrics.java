package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Provides the metrics for a scaling decision. */
public interface Metrics {

    /** Signals that a metric is unavailable. The message appears in conditions and Events. */
    final class MissingException extends Exception {

        private static final long serialVersionUID = 1L;

        public MissingException(String message) {
            super(message);
        }
    }

    /**
     * Returns the usage of a resource such as {@code cpu}, by pod name.
     *
     * @param container null for the sum of all containers
     */
    Map<String, Sample> resourceMetric(
            String namespace, LabelSelector pods, String resource, @Nullable String container) throws MissingException;

    /** Returns a pods metric, by pod name. */
    Map<String, Sample> podsMetric(String namespace, LabelSelector pods, MetricIdentifier metric)
            throws MissingException;

    /** Returns an object metric. */
    Sample objectMetric(String namespace, CrossVersionObjectReference object, MetricIdentifier metric)
            throws MissingException;

    /** Returns an external metric, which may have several values. */
    List<Sample> externalMetric(String namespace, MetricIdentifier metric) throws MissingException;

    /** Returns the reason why the workload must run whatever the values are. */
    default Optional<String> activeReason() {
        return Optional.empty();
    }
}
