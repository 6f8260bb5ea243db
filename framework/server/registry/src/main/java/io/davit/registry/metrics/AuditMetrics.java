package io.davit.registry.metrics;

import java.util.List;

/** The audit metrics, named as in kube-apiserver. */
public final class AuditMetrics {

    public static final Counter EVENTS_TOTAL =
            new Counter("apiserver_audit_event_total", "Number of audit events generated.");

    public static final Counter LEVEL_TOTAL =
            new Counter("apiserver_audit_level_total", "Number of requests by audit level.", "level");

    public static final Counter ERRORS_TOTAL = new Counter(
            "apiserver_audit_error_total", "Number of audit events that a backend failed to write or send.", "plugin");

    public static final List<Metric<?>> ALL = List.of(EVENTS_TOTAL, LEVEL_TOTAL, ERRORS_TOTAL);

    private AuditMetrics() {}
}
