package io.davit.registry.metrics;

import java.util.List;

/** The API Priority and Fairness metrics, named as in kube-apiserver. */
public final class FlowMetrics {

    private static final double[] TIMES = {0, 0.005, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30};
    private static final String LEVEL = "priority_level";
    private static final String SCHEMA = "flow_schema";

    public static final Counter REJECTED = new Counter(
            "apiserver_flowcontrol_rejected_requests_total",
            "Requests that were refused because too many others were there.",
            LEVEL,
            SCHEMA,
            "reason");

    public static final Counter DISPATCHED =
            new Counter("apiserver_flowcontrol_dispatched_requests_total", "Requests that got a seat.", LEVEL, SCHEMA);

    public static final Gauge WAITING =
            new Gauge("apiserver_flowcontrol_current_inqueue_requests", "Requests that wait in queues.", LEVEL, SCHEMA);

    public static final Gauge EXECUTING = new Gauge(
            "apiserver_flowcontrol_current_executing_requests",
            "Requests that have a seat; watches only while they start.",
            LEVEL,
            SCHEMA);

    public static final Gauge EXECUTING_SEATS =
            new Gauge("apiserver_flowcontrol_current_executing_seats", "Seats that are taken.", LEVEL, SCHEMA);

    public static final Histogram WAITED = Histogram.ofSeconds(
            TIMES,
            "apiserver_flowcontrol_request_wait_duration_seconds",
            "Time that requests have waited in queues.",
            LEVEL,
            SCHEMA,
            "execute");

    public static final Histogram EXECUTED = Histogram.ofSeconds(
            TIMES,
            "apiserver_flowcontrol_request_execution_seconds",
            "Time that requests have kept their seats.",
            LEVEL,
            SCHEMA,
            "type");

    public static final Gauge NOMINAL_SEATS = new Gauge(
            "apiserver_flowcontrol_nominal_limit_seats", "Seats that a priority level has by its shares.", LEVEL);

    public static final Gauge LEAST_SEATS =
            new Gauge("apiserver_flowcontrol_lower_limit_seats", "Seats that a priority level never lends.", LEVEL);

    public static final Gauge MOST_SEATS = new Gauge(
            "apiserver_flowcontrol_upper_limit_seats",
            "Seats that a priority level may have with borrowed ones.",
            LEVEL);

    public static final Gauge SEATS = new Gauge(
            "apiserver_flowcontrol_current_limit_seats",
            "Seats that a priority level has now, with what it borrows and without what it lends.",
            LEVEL);

    public static final List<Metric<?>> ALL = List.of(
            REJECTED,
            DISPATCHED,
            WAITING,
            EXECUTING,
            EXECUTING_SEATS,
            WAITED,
            EXECUTED,
            NOMINAL_SEATS,
            LEAST_SEATS,
            MOST_SEATS,
            SEATS);

    private FlowMetrics() {}
}
