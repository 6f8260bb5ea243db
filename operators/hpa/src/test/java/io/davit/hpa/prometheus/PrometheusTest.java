package io.davit.hpa.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;
import static org.assertj.core.api.Assertions.within;

import com.sun.net.httpserver.HttpServer;
import io.davit.await.Await;
import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.decision.Sample;
import io.davit.port.FreePort;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The prometheus on the PATH answers queries about a page that is served here. */
@Tag("e2e")
class PrometheusTest {

    private static final String METRICS_TEXT =
            """
            requests{pod="web-0",namespace="default"} 30
            requests{pod="web-1",namespace="default"} 50
            requests{pod="web-1",namespace="other"} 1000
            requests{pod="db-0",namespace="default"} 1000
            broken{pod="web-0"} NaN
            lag 10
            backlog 20
            old 7 %d
            """.formatted(Instant.now().minusSeconds(150).toEpochMilli());

    @TempDir
    private static Path folder;

    private static HttpServer podMetricsServer;
    private static Process prometheus;
    private static Prometheus client;

    @BeforeAll
    static void start() throws Exception {
        podMetricsServer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        podMetricsServer.createContext("/metrics", exchange -> {
            byte[] page = METRICS_TEXT.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        podMetricsServer.start();
        Path configuration = Files.writeString(folder.resolve("prometheus.yml"), """
                global: {scrape_interval: 500ms, scrape_timeout: 500ms}
                scrape_configs:
                - job_name: pods
                  honor_labels: true
                  static_configs: [{targets: ['127.0.0.1:%d']}]
                """.formatted(
                        podMetricsServer.getAddress().getPort()));
        String address = "127.0.0.1:" + FreePort.next();
        prometheus = new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + configuration,
                        "--storage.tsdb.path=" + folder.resolve("data"),
                        "--web.listen-address=" + address)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("prometheus.log").toFile())
                .start();
        client = new Prometheus("http://" + address, Duration.ofSeconds(10), null, null, null, Map.of());
        Await.atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(() -> assertThat(hasStarted())
                        .as(() -> "Prometheus is ready; its log: "
                                + contentOf(folder.resolve("prometheus.log").toFile()))
                        .isTrue());
    }

    private static boolean hasStarted() {
        try {
            return !client.query("default", "lag offset 200ms").series().isEmpty();
        } catch (MissingException e) {
            return false;
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (prometheus != null) {
            prometheus.destroy();
            prometheus.waitFor(10, TimeUnit.SECONDS);
            podMetricsServer.stop(0);
        }
    }

    private static Metrics metricsFor(String query) {
        return HpaMetricsFixture.metrics(
                new DirectMetricsSource(client, Duration.ofSeconds(1), Instant::now),
                Map.of(DirectMetricsSource.QUERY_ANNOTATION_PREFIX + "load", query));
    }

    private static Map<String, Sample> podsMetric(String query) throws MissingException {
        return metricsFor(query).podsMetric("default", new LabelSelector(), new MetricIdentifier("load", null));
    }

    private static Sample objectMetric(String query) throws MissingException {
        return metricsFor(query)
                .objectMetric(
                        "default",
                        new CrossVersionObjectReference("v1", "Service", "web"),
                        new MetricIdentifier("load", null));
    }

    private static List<Sample> externalMetric(String query) throws MissingException {
        return metricsFor(query).externalMetric("default", new MetricIdentifier("load", null));
    }

    @Test
    void returnsAValuePerPod() throws MissingException {
        Map<String, Sample> samples = podsMetric("sum(requests / 4) by (pod, namespace)");

        assertThat(samples).containsOnlyKeys("web-0", "web-1");
        assertThat(samples.values()).extracting(Sample::milliValue).containsExactlyInAnyOrder(7500L, 12_500L);
        assertThat(samples.values())
                .allSatisfy(sample ->
                        assertThat(sample.timestamp()).isCloseTo(Instant.now(), within(60, ChronoUnit.SECONDS)));
    }

    @Test
    void readsObjectAndExternalMetrics() throws MissingException {
        assertThat(objectMetric("sum(requests{pod=~\"web-.*\",namespace=\"default\"})")
                        .milliValue())
                .isEqualTo(80_000);
        assertThat(objectMetric("scalar(vector(3))").milliValue()).isEqualTo(3000);
        assertThat(externalMetric("requests{namespace=\"default\"}")).hasSize(3);
    }

    @Test
    void reportsAnInvalidQuery() {
        assertThatThrownBy(() -> podsMetric("sum(requests"))
                .hasMessageStartingWith("unable to fetch metrics from Prometheus: bad_data: ")
                .hasMessageContaining("parse error");
        assertThatThrownBy(() -> podsMetric("sum(requests)")).hasMessageContaining("end it with by (pod)");
        assertThatThrownBy(() -> podsMetric("requests or label_replace(requests, \"a\", \"b\", \"\", \"\")"))
                .hasMessageContaining("multiple series for pod web-");
        assertThatThrownBy(() -> objectMetric("requests")).hasMessageContaining("returned 4 series instead of one");
        assertThatThrownBy(() -> externalMetric("requests[1m]"))
                .hasMessageContaining("returned a matrix instead of one value");
        assertThatThrownBy(() -> externalMetric("nothing")).hasMessage("no metrics returned from Prometheus");
        assertThatThrownBy(() -> externalMetric("broken")).hasMessage("Prometheus returned a non-finite value: NaN");
    }

    @Test
    void readsRarelyScrapedSeriesAndSmallRates() throws MissingException {
        assertThat(objectMetric("sum(old) or vector(0)"))
                .returns(7000L, Sample::milliValue)
                .returns(null, Sample::gap);
        assertThat(objectMetric("vector(1 / 3600)").milliValue()).isEqualTo(1);
    }

    @Test
    void marksSamplesOlderThanMaxAgeAsIncomplete() throws MissingException {
        Prometheus strict = new Prometheus(client.url(), client.timeout(), Duration.ofMinutes(1), null, null, Map.of());
        Sample old = strict.query("default", "sum(old) or vector(0)").samples().getFirst();

        assertThat(old.milliValue()).isEqualTo(7000);
        assertThat(old.gap()).contains("older than 60 s");
        assertThat(strict.query("default", "lag + time()").samples().getFirst().gap())
                .isNull();
    }

    @Test
    void splitsLongRangeQueryIntoSeveralRequests() throws MissingException {
        Instant from = Instant.parse("2026-03-01T00:00:00Z");

        assertThat(client.apiForNamespace("default")
                        .queryRange("time()", from, from.plus(Duration.ofDays(7)), Duration.ofSeconds(15), false))
                .hasSize(7 * 24 * 240 + 1)
                .allSatisfy((time, value) -> assertThat(value.longValue()).isEqualTo(time.getEpochSecond()));
    }

    @Test
    void acceptsOffsetsAndSeveralMetricNames() throws MissingException {
        assertThat(objectMetric("old offset 2m").milliValue()).isEqualTo(7000);
        assertThat(externalMetric("{__name__=~\"lag|backlog\"}"))
                .extracting(Sample::milliValue)
                .containsExactlyInAnyOrder(10_000L, 20_000L);
        assertThat(objectMetric("max_over_time((lag + on (job) group_left backlog)[1m:100ms] @ end())")
                        .milliValue())
                .isEqualTo(30_000);
    }
}
