package io.davit.hpa;

import io.davit.hpa.decision.Metrics;
import io.davit.hpa.metrics.MetricsSource;
import io.davit.hpa.metrics.RestMapper;
import io.davit.hpa.scale.PodIndex;
import io.davit.hpa.scale.SelectorTracker;
import io.davit.operator.controller.Cluster;

/** The dependencies shared by all autoscalers of a cluster. */
record AutoscalerContext(
        Cluster cluster,
        RestMapper restMapper,
        Metrics metrics,
        MetricsSource metricsSource,
        PodIndex podIndex,
        SelectorTracker selectorTracker) {}
