package io.davit.registry.metrics;

import java.util.List;

/** The audit metrics, named as in kube-apiserver. */
public final class AuditMetrics {

    public static final Counter EVENTS = new Counter("apiserver_audit_event_total", "Audit events that were made.");

    public static final Counter LEVELS =
            new Counter("apiserver_audit_level_total", "Requests by the level of their audit.", "level");

    public static final Counter ERRORS = new Counter(
            "apiserver_audit_error_total", "Audit events that a backend could not write or send.", "plugin");

    public static final List<Metric<?>> ALL = List.of(EVENTS, LEVELS, ERRORS);

    private AuditMetrics() {}
}
