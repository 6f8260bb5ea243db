package io.davit.hpa.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.decision.Sample;
import io.davit.hpa.decision.ScalingHistory;
import io.davit.hpa.decision.ScalingMode;
import io.davit.hpa.decision.Workload;
import io.davit.hpa.http.Endpoint;
import io.davit.port.FreePort;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Metrics that pods show, and a server in Prometheus' place that does what a real one seldom does. */
class DirectMetricsSourceTest {

    /** Long, for busy machines; only who waits for silence makes it short. */
    private Duration timeout = Duration.ofSeconds(20);

    private static final LabelSelector ALL_PODS_SELECTOR = new LabelSelector();

    private final CountDownLatch shutdownLatch = new CountDownLatch(1);
    private Instant now = Instant.parse("2026-03-01T12:00:00Z");
    private volatile String responseBody = "";
    private volatile int status = 200;
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> {
            byte[] body = responseBody.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.createContext("/silent", exchange -> {
            try {
                shutdownLatch.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        shutdownLatch.countDown();
        server.stop(0);
    }

    private String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private Metrics scrapedMetrics(String path) {
        return HpaMetricsFixture.metrics(
                new DirectMetricsSource(null, timeout, () -> now),
                Map.of(
                        DirectMetricsSource.SCRAPE_ANNOTATION,
                        server.getAddress().getPort() + path));
    }

    private static long scrapeMilliValue(Metrics metrics, MetricIdentifier metric) throws MissingException {
        Map<String, Sample> samples = metrics.podsMetric("default", ALL_PODS_SELECTOR, metric);
        assertThat(samples).containsOnlyKeys("web-0");
        return samples.values().iterator().next().milliValue();
    }

    @Test
    void readsGaugesOfPods() throws MissingException {
        responseBody = """
                # TYPE jobs_waiting gauge
                jobs_waiting{queue="a \\"b\\", c}"} 2.5
                jobs_waiting{queue="other"} 4 1767225600000
                jobs_waiting_longest 99
                """;
        Metrics metrics = scrapedMetrics("/actuator/prometheus");

        assertThat(scrapeMilliValue(metrics, new MetricIdentifier("jobs_waiting", null)))
                .isEqualTo(6500);
        assertThat(scrapeMilliValue(
                        metrics,
                        new MetricIdentifier(
                                "jobs_waiting",
                                new LabelSelectorBuilder()
                                        .addToMatchLabels("queue", "a \"b\", c}")
                                        .build())))
                .isEqualTo(2500);
        assertThatThrownBy(() -> scrapeMilliValue(metrics, new MetricIdentifier("jobs", null)))
                .hasMessage("unable to fetch metrics from pods: pod web-0 at "
                        + server.getAddress().getPort() + "/actuator/prometheus: metric jobs not found");
    }

    @Test
    void computesTheRateOfCounters() throws MissingException {
        MetricIdentifier requests = new MetricIdentifier("http_server_requests_seconds_count", null);
        String format = """
                # TYPE http_server_requests_seconds summary
                http_server_requests_seconds_count{uri="/"} %d
                """;
        Metrics metrics = scrapedMetrics("");
        responseBody = format.formatted(1000);
        assertThatThrownBy(() -> scrapeMilliValue(metrics, requests)).hasMessageContaining("needs two scrapes");

        responseBody = format.formatted(1150);
        now = now.plusSeconds(15);
        assertThat(scrapeMilliValue(metrics, requests)).isEqualTo(10_000);

        responseBody = format.formatted(30); // the container was started anew
        now = now.plusSeconds(15);
        assertThat(scrapeMilliValue(metrics, requests)).isEqualTo(2000);
    }

    @Test
    void neverScrapesSimulatedPods() {
        AtomicInteger requests = new AtomicInteger();
        server.createContext("/counted", exchange -> {
            requests.incrementAndGet();
            exchange.close();
        });
        Metrics metrics = HpaMetricsFixture.metrics(
                new DirectMetricsSource(null, timeout, () -> now),
                Map.of(
                        DirectMetricsSource.SCRAPE_ANNOTATION,
                        server.getAddress().getPort() + "/counted"),
                "simulated://1");

        assertThatThrownBy(() -> scrapeMilliValue(metrics, new MetricIdentifier("jobs", null)))
                .hasMessageContaining("pod web-0 is simulated");
        assertThat(requests).hasValue(0);
    }

    @Test
    void reportsWhyPodsHaveNoMetrics() {
        MetricIdentifier jobs = new MetricIdentifier("jobs", null);
        status = 404;
        assertThatThrownBy(() -> scrapeMilliValue(scrapedMetrics("/"), jobs)).hasMessageContaining("HTTP status 404");
        assertThatThrownBy(() -> scrapeMilliValue(scrapedMetrics(" metrics"), jobs))
                .hasMessageContaining("must be a port and a path, such as 8080/actuator/prometheus, not ");
        timeout = Duration.ofMillis(500);
        assertThatThrownBy(() -> scrapeMilliValue(scrapedMetrics("/silent"), jobs))
                .hasMessageContaining("timed out after");
    }

    @Test
    void reportsWhyAPrometheusQueryFailed() {
        assertThatThrownBy(() -> queryJobs("http://127.0.0.1:" + FreePort.next()))
                .hasMessage("unable to fetch metrics from Prometheus: connection refused");
        responseBody = "<html>";
        status = 502;
        assertThatThrownBy(() -> queryJobs(url()))
                .hasMessage("unable to fetch metrics from Prometheus: not a Prometheus API response: HTTP status 502");
        assertThatThrownBy(() -> HpaMetricsFixture.metrics(
                                new DirectMetricsSource(null, timeout, () -> now),
                                Map.of(DirectMetricsSource.QUERY_ANNOTATION_PREFIX + "jobs", "jobs"))
                        .externalMetric("default", new MetricIdentifier("jobs", null)))
                .hasMessage("no Prometheus is configured: set davit.hpa.prometheus.url");
        timeout = Duration.ofMillis(500);
        assertThatThrownBy(() -> queryJobs(url() + "/silent"))
                .hasMessage("unable to fetch metrics from Prometheus: timed out after 500 ms");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NaN  | []                     | 10  | 4
            +Inf | []                     | 10  | 4
            0    | ["store 2 is down"]    | 10  | 4
            NaN  | []                     | 60  | 6
            0    | ["PromQL info: a hint"] | 10  | 1
            """)
    void scalesUpButNotDownOnIncompleteData(String first, String warnings, int second, int replicas) {
        responseBody = """
                {"status": "success", "warnings": %s, "data": {"resultType": "vector", "result": [
                  {"metric": {"queue": "a"}, "value": [1, "%s"]}, {"metric": {"queue": "b"}, "value": [1, "%d"]}]}}
                """.formatted(warnings, first, second);
        HorizontalPodAutoscalerSpec spec =
                new KubernetesSerialization().unmarshal("""
                maxReplicas: 9
                behavior: {scaleDown: {stabilizationWindowSeconds: 0}}
                metrics: [{type: External, external: {metric: {name: jobs}, target: {averageValue: 10}}}]
                """, HorizontalPodAutoscalerSpec.class);

        DesiredReplicas decision = DesiredReplicas.of(
                spec,
                new Workload("default", 4, 4, ALL_PODS_SELECTOR, List.of()),
                prometheusMetrics(url()),
                ScalingHistory.NONE,
                HpaSettings.DEFAULT,
                ScalingMode.STANDARD,
                false,
                now);

        assertThat(decision.replicas()).isEqualTo(replicas);
    }

    @Test
    void sendsTheCredentialsInTheUrl() {
        List<String> received = new CopyOnWriteArrayList<>();
        server.createContext("/protected", exchange -> {
            received.add(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(401, -1);
            exchange.close();
        });

        assertThatThrownBy(() -> queryJobs(url().replace("//", "//me:a%40b+c@") + "/protected"))
                .hasMessageEndingWith("HTTP status 401");
        assertThat(received).containsExactly(Endpoint.basicAuthorization("me", "a@b+c"));
    }

    private void queryJobs(String url) throws MissingException {
        prometheusMetrics(url).externalMetric("default", new MetricIdentifier("jobs", null));
    }

    private Metrics prometheusMetrics(String url) {
        Prometheus prometheus = new Prometheus(url, timeout, null, null, null, Map.of());
        return HpaMetricsFixture.metrics(
                new DirectMetricsSource(prometheus, timeout, () -> now),
                Map.of(DirectMetricsSource.QUERY_ANNOTATION_PREFIX + "jobs", "jobs"));
    }
}
