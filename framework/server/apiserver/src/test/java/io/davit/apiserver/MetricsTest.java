package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The metrics that kube-apiserver's dashboards and alerts use. Their values include other tests in this process. */
class MetricsTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";

    private static TestApiServer server;

    @BeforeAll
    static void start() {
        server = TestApiServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void countsRequestsByResource() throws Exception {
        String posts = """
                apiserver_request_total{code="201",component="apiserver",dry_run="",group="",resource="configmaps",\
                scope="resource",subresource="",verb="POST",version="v1"}""";
        double before = scrapeValue(posts);
        server.send("POST", CONFIG_MAPS_PATH, "{\"metadata\":{\"name\":\"counted\"}}", TestApiServer.ADMIN_TOKEN);

        assertThat(scrapeValue(posts)).isEqualTo(before + 1);
    }

    @Test
    void countsRejectedRequests() throws Exception {
        String forbidden = """
                apiserver_request_total{code="403",component="apiserver",dry_run="",group="",resource="secrets",\
                scope="namespace",subresource="",verb="LIST",version="v1"}""";
        String unauthorized = forbidden.replace("403", "401");
        String denied = "authorization_attempts_total{result=\"no-opinion\"}";
        double forbiddenBefore = scrapeValue(forbidden);
        double unauthorizedBefore = scrapeValue(unauthorized);
        double deniedBefore = scrapeValue(denied);
        server.send("GET", "/api/v1/namespaces/default/secrets", "", TestApiServer.ALICE_TOKEN);
        server.send("GET", "/api/v1/namespaces/default/secrets", "", "nobody's");

        assertThat(scrapeValue(forbidden)).isEqualTo(forbiddenBefore + 1);
        assertThat(scrapeValue(unauthorized)).isEqualTo(unauthorizedBefore + 1);
        assertThat(scrapeValue(denied)).isEqualTo(deniedBefore + 1);
    }

    @Test
    void countsUnknownResourceRejectionsInOneSeries() throws Exception {
        String other = """
                apiserver_request_total{code="403",component="apiserver",dry_run="",group="",resource="",scope="",\
                subresource="",verb="GET",version=""}""";
        double before = scrapeValue(other);
        server.send("GET", "/apis/made.up/v7/things/x", "", TestApiServer.ALICE_TOKEN);
        server.send("GET", "/api/v1/namespaces/default/pods/x/made-up", "", TestApiServer.ALICE_TOKEN);

        assertThat(scrapeValue(other)).isEqualTo(before + 2);
    }

    @Test
    void usesUpstreamBucketsForDurationsAndSizes() throws Exception {
        String labels = """
                group="",resource="secrets",scope="namespace",subresource="",verb="LIST",version="v1",le=""";
        server.send("GET", "/api/v1/namespaces/default/secrets", "", TestApiServer.ADMIN_TOKEN);

        assertThat(scrapeValue(
                        "apiserver_request_sli_duration_seconds_bucket{component=\"apiserver\"," + labels + "\"5.0\"}"))
                .isPositive();
        assertThat(scrapeValue("apiserver_request_duration_seconds_bucket{component=\"apiserver\",dry_run=\"\","
                        + labels + "\"60.0\"}"))
                .isPositive();
        assertThat(scrapeValue("apiserver_response_sizes_bucket{component=\"apiserver\"," + labels + "\"1000.0\"}"))
                .isPositive();
    }

    @Test
    void countsOpenWatches() throws Exception {
        String watches = """
                apiserver_longrunning_requests{component="apiserver",group="",resource="limitranges",\
                scope="cluster",subresource="",verb="WATCH",version="v1"}""";
        String path = "/api/v1/limitranges?watch=true";
        WebSocket socket = server.client()
                .newWebSocketBuilder()
                .header("Authorization", "Bearer " + TestApiServer.ADMIN_TOKEN)
                .buildAsync(URI.create("wss://127.0.0.1:" + server.port() + path), new WebSocket.Listener() {})
                .join();
        HttpResponse<InputStream> stream = server.client()
                .send(
                        server.newRequest(path, TestApiServer.ADMIN_TOKEN).build(),
                        HttpResponse.BodyHandlers.ofInputStream());
        assertThat(scrapeValue(watches)).isEqualTo(2);

        socket.abort();
        stream.body().close();
        Await.atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(scrapeValue(watches)).isZero());
    }

    @Test
    void countsStoredObjectsOfUncachedResources() throws Exception {
        assertThat(scrapeValue("apiserver_resource_objects{group=\"\",resource=\"namespaces\"}"))
                .isEqualTo(4);
        assertThat(scrapeValue("apiserver_storage_objects{resource=\"deployments.apps\"}"))
                .isZero();
    }

    @Test
    void exportsTheMemoryOfObjectsAndItsLimits() throws Exception {
        long total = Runtime.getRuntime().maxMemory() / 4;

        assertThat(scrapeValue("davit_object_memory_bytes{namespace=\"kube-system\"}"))
                .isPositive();
        assertThat(scrapeValue("davit_object_memory_limit_bytes{scope=\"total\"}"))
                .isEqualTo((double) total);
        assertThat(scrapeValue("davit_object_memory_limit_bytes{scope=\"namespace\"}"))
                .isEqualTo((double) (total / 2));
    }

    @Test
    void exportsHealthChecksAsMetrics() throws Exception {
        assertThat(server.send("GET", "/metrics/slis", "", TestApiServer.ADMIN_TOKEN)
                        .body())
                .contains("kubernetes_healthcheck{name=\"etcd\",type=\"readyz\"} 1.0\n");
    }

    @Test
    void negotiatesTheExpositionFormat() throws Exception {
        HttpResponse<String> open = server.send(server.newRequest("/metrics", TestApiServer.ADMIN_TOKEN)
                .header("Accept", "application/openmetrics-text;version=1.0.0,text/plain;version=0.0.4;q=0.5")
                .build());

        assertThat(open.headers().firstValue("Content-Type"))
                .hasValue("application/openmetrics-text; version=1.0.0; charset=utf-8; escaping=underscores");
        assertThat(open.body()).endsWith("# EOF\n");
        assertThat(scrapeMetrics().headers().firstValue("Content-Type"))
                .hasValue("text/plain; version=0.0.4; charset=utf-8; escaping=underscores");
    }

    private static double scrapeValue(String series) throws Exception {
        return Arrays.stream(scrapeMetrics().body().split("\n"))
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length() + 1)))
                .sum();
    }

    private static HttpResponse<String> scrapeMetrics() throws Exception {
        return server.send("GET", "/metrics", "", TestApiServer.ADMIN_TOKEN);
    }
}
