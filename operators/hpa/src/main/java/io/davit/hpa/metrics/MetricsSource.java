package io.davit.hpa.metrics;

import io.davit.hpa.decision.Metrics;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import java.util.Collection;

/** Selects the source of an HPA's metrics. */
@FunctionalInterface
public interface MetricsSource {

    /** Uses only the Kubernetes metrics APIs. */
    MetricsSource METRICS_APIS = (autoscaler, pods, apis) -> apis;

    /**
     * Returns the metrics for one decision.
     *
     * @param pods the pods of the HPA's target
     * @param apis the Kubernetes metrics APIs
     */
    Metrics metricsFor(HorizontalPodAutoscaler autoscaler, Collection<Pod> pods, Metrics apis);
}
