package io.davit.hpa;

import io.davit.hpa.decision.Metrics;
import io.davit.hpa.metrics.MetricsSource;
import io.davit.hpa.metrics.RestMapper;
import io.davit.hpa.scale.SelectorTracker;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.Pod;

/** The dependencies shared by all autoscalers of a cluster. */
record AutoscalerContext(
        Cluster cluster,
        RestMapper plurals,
        Metrics metrics,
        MetricsSource source,
        InformerCache<Pod> pods,
        SelectorTracker claims) {

    /** The name of the pod label index, which is shared with other controllers. */
    static final String LABELS = "labels";
}
