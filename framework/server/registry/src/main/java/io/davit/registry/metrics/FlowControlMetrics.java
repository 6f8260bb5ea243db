package io.davit.registry.metrics;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import java.util.List;

/** The API Priority and Fairness metrics, named as in kube-apiserver. */
public final class FlowControlMetrics {

    private static final double[] DURATION_BUCKETS = {0, 0.005, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30};
    private static final String PRIORITY_LEVEL_LABEL = "priority_level";
    private static final String FLOW_SCHEMA_LABEL = "flow_schema";

    public static final Metric<CounterDataPoint> REJECTED_REQUESTS = Metric.counter(
            "apiserver_flowcontrol_rejected_requests_total",
            "Number of requests rejected by API Priority and Fairness.",
            PRIORITY_LEVEL_LABEL,
            FLOW_SCHEMA_LABEL,
            "reason");

    public static final Metric<CounterDataPoint> DISPATCHED_REQUESTS = Metric.counter(
            "apiserver_flowcontrol_dispatched_requests_total",
            "Number of requests dispatched for execution.",
            PRIORITY_LEVEL_LABEL,
            FLOW_SCHEMA_LABEL);

    public static final Metric<GaugeDataPoint> INQUEUE_REQUESTS = Metric.gauge(
            "apiserver_flowcontrol_current_inqueue_requests",
            "Number of requests waiting in queues.",
            PRIORITY_LEVEL_LABEL,
            FLOW_SCHEMA_LABEL);

    public static final Metric<GaugeDataPoint> EXECUTING_REQUESTS = Metric.gauge(
            "apiserver_flowcontrol_current_executing_requests",
            "Number of requests executing. Watches count only during initialization.",
            PRIORITY_LEVEL_LABEL,
            FLOW_SCHEMA_LABEL);

    public static final Metric<GaugeDataPoint> EXECUTING_SEATS = Metric.gauge(
            "apiserver_flowcontrol_current_executing_seats",
            "Number of seats occupied by executing requests.",
            PRIORITY_LEVEL_LABEL,
            FLOW_SCHEMA_LABEL);

    public static final Metric<DistributionDataPoint> WAIT_DURATION = Metric.histogram(
            DURATION_BUCKETS,
            "apiserver_flowcontrol_request_wait_duration_seconds",
            "Time that requests spent waiting in queues.",
            PRIORITY_LEVEL_LABEL,
            FLOW_SCHEMA_LABEL,
            "execute");

    public static final Metric<DistributionDataPoint> EXECUTION_DURATION = Metric.histogram(
            DURATION_BUCKETS,
            "apiserver_flowcontrol_request_execution_seconds",
            "Time that requests occupied their seats.",
            PRIORITY_LEVEL_LABEL,
            FLOW_SCHEMA_LABEL,
            "type");

    public static final Metric<GaugeDataPoint> NOMINAL_LIMIT_SEATS = Metric.gauge(
            "apiserver_flowcontrol_nominal_limit_seats",
            "Nominal concurrency limit of a priority level, in seats.",
            PRIORITY_LEVEL_LABEL);

    public static final Metric<GaugeDataPoint> LOWER_LIMIT_SEATS = Metric.gauge(
            "apiserver_flowcontrol_lower_limit_seats",
            "Lower bound on a priority level's seats after lending.",
            PRIORITY_LEVEL_LABEL);

    public static final Metric<GaugeDataPoint> UPPER_LIMIT_SEATS = Metric.gauge(
            "apiserver_flowcontrol_upper_limit_seats",
            "Upper bound on a priority level's seats after borrowing.",
            PRIORITY_LEVEL_LABEL);

    public static final Metric<GaugeDataPoint> CURRENT_LIMIT_SEATS = Metric.gauge(
            "apiserver_flowcontrol_current_limit_seats",
            "Current concurrency limit of a priority level, in seats, after borrowing and lending.",
            PRIORITY_LEVEL_LABEL);

    public static final List<Metric<?>> ALL = List.of(
            REJECTED_REQUESTS,
            DISPATCHED_REQUESTS,
            INQUEUE_REQUESTS,
            EXECUTING_REQUESTS,
            EXECUTING_SEATS,
            WAIT_DURATION,
            EXECUTION_DURATION,
            NOMINAL_LIMIT_SEATS,
            LOWER_LIMIT_SEATS,
            UPPER_LIMIT_SEATS,
            CURRENT_LIMIT_SEATS);

    private FlowControlMetrics() {}
}
