package io.davit.registry.metrics;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import java.util.List;

/** The audit metrics, named as in kube-apiserver. */
public final class AuditMetrics {

    public static final Metric<CounterDataPoint> EVENTS_TOTAL =
            Metric.counter("apiserver_audit_event_total", "Number of audit events generated.");

    public static final Metric<CounterDataPoint> LEVEL_TOTAL =
            Metric.counter("apiserver_audit_level_total", "Number of requests by audit level.", "level");

    public static final Metric<CounterDataPoint> ERRORS_TOTAL = Metric.counter(
            "apiserver_audit_error_total", "Number of audit events that a backend failed to write or send.", "plugin");

    public static final List<Metric<?>> ALL = List.of(EVENTS_TOTAL, LEVEL_TOTAL, ERRORS_TOTAL);

    private AuditMetrics() {}
}
