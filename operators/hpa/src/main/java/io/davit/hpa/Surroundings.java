package io.davit.hpa;

import io.davit.hpa.decision.Metrics;
import io.davit.hpa.metrics.MetricsSource;
import io.davit.hpa.metrics.Plurals;
import io.davit.hpa.scale.Claims;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.watch.Watched;
import io.fabric8.kubernetes.api.model.Pod;

/** The dependencies shared by all autoscalers of a cluster. */
record Surroundings(
        Cluster cluster, Plurals plurals, Metrics metrics, MetricsSource source, Watched<Pod> pods, Claims claims) {

    /** The name of the pod label index, which is shared with other controllers. */
    static final String LABELS = "labels";
}
