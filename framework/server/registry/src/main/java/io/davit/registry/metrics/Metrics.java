package io.davit.registry.metrics;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import java.util.List;
import java.util.stream.Stream;

/**
 * The process's metrics, with the names, labels and buckets of kube-apiserver.
 *
 * @see <a href="https://kubernetes.io/docs/reference/instrumentation/metrics/">Kubernetes metrics reference</a>
 */
public final class Metrics {

    private static final double[] LATENCY_BUCKETS = {
        0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60
    };
    private static final double[] SLI_LATENCY_BUCKETS = {
        0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60
    };
    private static final double[] ADMISSION_LATENCY_BUCKETS = {0.005, 0.025, 0.1, 0.5, 1, 2.5};
    private static final double[] WEBHOOK_LATENCY_BUCKETS = {0.005, 0.025, 0.1, 0.5, 1, 2.5, 10, 25};
    /** From half an hour to a year. */
    private static final double[] EXPIRATION_BUCKETS = {
        0,
        1_800,
        3_600,
        7_200,
        21_600,
        43_200,
        86_400,
        172_800,
        345_600,
        604_800,
        2_592_000,
        7_776_000,
        15_552_000,
        31_104_000
    };

    private static final double[] SIZE_BUCKETS = {1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9};

    public static final Metric<CounterDataPoint> REQUESTS = Metric.counter(
            "apiserver_request_total",
            "Number of completed requests by verb, resource and HTTP status code.",
            requestLabels("dry_run", "code"));

    public static final Metric<DistributionDataPoint> REQUEST_DURATION = Metric.histogram(
            LATENCY_BUCKETS,
            "apiserver_request_duration_seconds",
            "Request latency, until the response is complete.",
            requestLabels("dry_run"));

    public static final Metric<DistributionDataPoint> REQUEST_SLI_DURATION = Metric.histogram(
            SLI_LATENCY_BUCKETS,
            "apiserver_request_sli_duration_seconds",
            "Request latency, excluding long-running requests.",
            requestLabels());

    public static final Metric<DistributionDataPoint> RESPONSE_SIZES = Metric.histogram(
            SIZE_BUCKETS,
            "apiserver_response_sizes",
            "Size of GET and LIST responses in bytes, before compression.",
            requestLabels());

    public static final Metric<GaugeDataPoint> LONG_RUNNING_REQUESTS = Metric.gauge(
            "apiserver_longrunning_requests",
            "Number of open long-running requests, such as watches.",
            requestLabels());

    public static final Metric<GaugeDataPoint> INFLIGHT_REQUESTS = Metric.gauge(
            "apiserver_current_inflight_requests",
            "Number of in-flight requests, excluding long-running requests.",
            "request_kind");

    /** Requests that were rejected or terminated by a server limit. */
    public static final Metric<CounterDataPoint> TERMINATED_REQUESTS = Metric.counter(
            "apiserver_request_terminations_total",
            "Number of requests rejected or terminated by a server limit.",
            requestLabels("code"));

    /** Watches that were terminated because their clients fell behind. */
    public static final Metric<CounterDataPoint> TERMINATED_WATCHERS = Metric.counter(
            "apiserver_terminated_watchers_total",
            "Number of watches terminated because their clients fell behind.",
            "group",
            "resource");

    public static final Metric<CounterDataPoint> WATCH_EVENTS = Metric.counter(
            "apiserver_watch_events_total", "Number of events sent to watch clients.", "group", "version", "resource");

    /** A gauge, because a counter would be exported with a {@code _total} suffix that upstream's name lacks. */
    public static final Metric<GaugeDataPoint> AUTHENTICATION_ATTEMPTS =
            Metric.gauge("authentication_attempts", "Number of authentication attempts by result.", "result");

    public static final Metric<CounterDataPoint> AUTHORIZATION_ATTEMPTS =
            Metric.counter("authorization_attempts_total", "Number of authorization attempts by result.", "result");

    public static final Metric<DistributionDataPoint> AUTHORIZATION_WEBHOOK_DURATION = Metric.histogram(
            WEBHOOK_LATENCY_BUCKETS,
            "apiserver_authorization_webhook_duration_seconds",
            "Latency of authorization webhook calls.",
            "name",
            "result");

    public static final Metric<DistributionDataPoint> CLIENT_CERTIFICATE_EXPIRATION = Metric.histogram(
            EXPIRATION_BUCKETS,
            "apiserver_client_certificate_expiration_seconds",
            "Remaining lifetime of the client certificates that authenticate requests.");

    public static final Metric<DistributionDataPoint> ADMISSION_STEP_DURATION = Metric.histogram(
            ADMISSION_LATENCY_BUCKETS,
            "apiserver_admission_step_admission_duration_seconds",
            "Latency of an admission phase, across all plugins.",
            "operation",
            "rejected",
            "type");

    public static final Metric<DistributionDataPoint> ADMISSION_PLUGIN_DURATION = Metric.histogram(
            ADMISSION_LATENCY_BUCKETS,
            "apiserver_admission_controller_admission_duration_seconds",
            "Latency of an admission plugin.",
            "name",
            "operation",
            "rejected",
            "type");

    public static final Metric<DistributionDataPoint> ADMISSION_WEBHOOK_DURATION = Metric.histogram(
            WEBHOOK_LATENCY_BUCKETS,
            "apiserver_admission_webhook_admission_duration_seconds",
            "Latency of admission webhook calls.",
            "name",
            "operation",
            "rejected",
            "type");

    /** Named after etcd for all engines, because that is what dashboards query. */
    public static final Metric<DistributionDataPoint> STORE_DURATION = Metric.histogram(
            LATENCY_BUCKETS,
            "etcd_request_duration_seconds",
            "Latency of requests to the store.",
            "operation",
            "group",
            "resource");

    public static final Metric<CounterDataPoint> STORE_REQUESTS =
            Metric.counter("etcd_requests_total", "Number of requests to the store.", "operation", "group", "resource");

    public static final Metric<CounterDataPoint> STORE_ERRORS = Metric.counter(
            "etcd_request_errors_total", "Number of failed requests to the store.", "operation", "group", "resource");

    public static final Metric<CounterDataPoint> HEALTH_CHECKS = Metric.counter(
            "kubernetes_healthchecks_total", "Number of health check results by status.", "name", "status", "type");

    /** All metrics that are exported at {@code /metrics}. */
    public static final List<Metric<?>> ALL = List.of(
            REQUESTS,
            REQUEST_DURATION,
            REQUEST_SLI_DURATION,
            RESPONSE_SIZES,
            LONG_RUNNING_REQUESTS,
            INFLIGHT_REQUESTS,
            TERMINATED_REQUESTS,
            TERMINATED_WATCHERS,
            WATCH_EVENTS,
            AUTHENTICATION_ATTEMPTS,
            AUTHORIZATION_ATTEMPTS,
            AUTHORIZATION_WEBHOOK_DURATION,
            CLIENT_CERTIFICATE_EXPIRATION,
            ADMISSION_STEP_DURATION,
            ADMISSION_PLUGIN_DURATION,
            ADMISSION_WEBHOOK_DURATION,
            STORE_DURATION,
            STORE_REQUESTS,
            STORE_ERRORS);

    private Metrics() {}

    /** Returns the standard request labels, followed by the given ones. */
    private static String[] requestLabels(String... more) {
        return Stream.concat(
                        Stream.of("verb", "group", "version", "resource", "subresource", "scope", "component"),
                        Stream.of(more))
                .toArray(String[]::new);
    }
}
