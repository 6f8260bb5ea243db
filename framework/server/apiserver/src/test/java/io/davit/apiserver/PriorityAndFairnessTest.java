package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.registry.metrics.FlowControlMetrics;
import io.davit.registry.metrics.Metric;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Concurrent requests in priority levels that have one seat each. */
class PriorityAndFairnessTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";
    private static final String FLOW_CONTROL_API_PATH = "/apis/flowcontrol.apiserver.k8s.io/v1/";

    private static TestApiServer server;

    @BeforeAll
    static void start() throws Exception {
        server = TestApiServer.start(options -> options.withSeats(10));
        create(
                "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                "{'metadata':{'name':'all'},'roleRef':{'apiGroup':'rbac.authorization.k8s.io','kind':'ClusterRole',"
                        + "'name':'cluster-admin'},'subjects':[{'apiGroup':'rbac.authorization.k8s.io','kind':'Group',"
                        + "'name':'system:authenticated'}]}");
        createPriorityLevel("refusing", "{'type':'Reject'}");
        createPriorityLevel("queuing", "{'type':'Queue','queuing':{'queues':64,'handSize':4,'queueLengthLimit':3}}");
        createFlowSchema("refusing", "alone");
        createFlowSchema("queuing", "greedy", "polite");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void reportsTheFlowSchemaAndPriorityLevel() throws Exception {
        HttpResponse<String> admin = server.send("GET", CONFIG_MAPS_PATH, "", TestApiServer.ADMIN_TOKEN);
        HttpResponse<String> alone = get("alone", CONFIG_MAPS_PATH).join();

        assertThat(admin.headers().firstValue("X-Kubernetes-PF-FlowSchema-UID")).hasValue(getUid("flowschemas/exempt"));
        assertThat(alone.headers().firstValue("X-Kubernetes-PF-FlowSchema-UID"))
                .hasValue(getUid("flowschemas/refusing"));
        assertThat(alone.headers().firstValue("X-Kubernetes-PF-PriorityLevel-UID"))
                .hasValue(getUid("prioritylevelconfigurations/refusing"));
    }

    @Test
    void rejectsRequestsWhenNoSeatIsFree() throws Exception {
        try (SSLSocket ignored = occupySeat("alone")) {
            awaitExecuting("refusing", 1);
            HttpResponse<String> second = get("alone", CONFIG_MAPS_PATH).join();

            assertThat(second.statusCode()).isEqualTo(429);
            assertThat(second.headers().firstValue("Retry-After")).hasValue("1");
            assertThat(Json.parse(second.body()).path("reason").asString()).isEqualTo("TooManyRequests");
            assertThat(server.send("GET", CONFIG_MAPS_PATH, "", TestApiServer.ADMIN_TOKEN)
                            .statusCode())
                    .isEqualTo(200);
        }
        awaitExecuting("refusing", 0);
        assertThat(get("alone", CONFIG_MAPS_PATH).join().statusCode()).isEqualTo(200);
    }

    @Test
    void servesOtherFlowsFairlyWhenOneFlowFillsItsQueues() throws Exception {
        List<String> served = new CopyOnWriteArrayList<>();
        List<CompletableFuture<?>> all = new ArrayList<>();
        try (SSLSocket ignored = occupySeat("greedy")) {
            awaitExecuting("queuing", 1);
            for (int i = 0; i < 12; i++) {
                all.add(get("greedy", CONFIG_MAPS_PATH).thenAccept(response -> served.add("greedy")));
            }
            awaitGaugeValue(FlowControlMetrics.INQUEUE_REQUESTS, "queuing", 12);
            assertThat(get("greedy", CONFIG_MAPS_PATH).join().statusCode()).isEqualTo(429);
            all.add(get("polite", CONFIG_MAPS_PATH).thenAccept(response -> served.add("polite")));
            awaitGaugeValue(FlowControlMetrics.INQUEUE_REQUESTS, "queuing", 13);
        }
        all.forEach(CompletableFuture::join);

        assertThat(served).hasSize(13);
        assertThat(served.indexOf("polite")).isLessThan(8);
    }

    @Test
    void releasesWatchSeatAfterInitialization() throws Exception {
        HttpResponse<InputStream> watch = server.client()
                .send(impersonatedRequest("alone", CONFIG_MAPS_PATH + "?watch=true"), BodyHandlers.ofInputStream());
        awaitExecuting("refusing", 0);

        assertThat(get("alone", CONFIG_MAPS_PATH).join().statusCode()).isEqualTo(200);
        watch.body().close();
    }

    /** Sends a request with an incomplete body, which holds a seat until the connection is closed. */
    private static SSLSocket occupySeat(String user) throws Exception {
        SSLSocket socket = (SSLSocket) server.sslContext().getSocketFactory().createSocket("127.0.0.1", server.port());
        String request = "POST " + CONFIG_MAPS_PATH + " HTTP/1.1\r\nHost: davit\r\nAuthorization: Bearer "
                + TestApiServer.ADMIN_TOKEN + "\r\nImpersonate-User: " + user + "\r\nContent-Length: 100\r\n\r\n{";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static CompletableFuture<HttpResponse<String>> get(String user, String path) {
        return server.client().sendAsync(impersonatedRequest(user, path), BodyHandlers.ofString());
    }

    private static HttpRequest impersonatedRequest(String user, String path) {
        return server.newRequest(path, TestApiServer.ADMIN_TOKEN)
                .header("Impersonate-User", user)
                .build();
    }

    private static void awaitExecuting(String level, int expected) throws Exception {
        awaitGaugeValue(FlowControlMetrics.EXECUTING_REQUESTS, level, expected);
    }

    private static void awaitGaugeValue(Metric<GaugeDataPoint> gauge, String level, int expected) {
        Await.atMost(Duration.ofSeconds(10))
                .untilAsserted(
                        () -> assertThat(gauge.withLabels(level, level).get()).isEqualTo(expected));
    }

    private static String getUid(String object) throws Exception {
        String body = server.send("GET", FLOW_CONTROL_API_PATH + object, "", TestApiServer.ADMIN_TOKEN)
                .body();
        return Json.parse(body).path("metadata").path("uid").asString();
    }

    private static void createPriorityLevel(String name, String response) throws Exception {
        create(
                FLOW_CONTROL_API_PATH + "prioritylevelconfigurations",
                "{'metadata':{'name':'" + name + "'},'spec':{'type':'Limited','limited':{'nominalConcurrencyShares':1,"
                        + "'borrowingLimitPercent':0,'limitResponse':" + response + "}}}");
    }

    private static void createFlowSchema(String name, String... users) throws Exception {
        List<String> subjects = new ArrayList<>();
        for (String user : users) {
            subjects.add("{'kind':'User','user':{'name':'" + user + "'}}");
        }
        create(
                FLOW_CONTROL_API_PATH + "flowschemas",
                "{'metadata':{'name':'" + name
                        + "'},'spec':{'matchingPrecedence':10,'priorityLevelConfiguration':{'name':'"
                        + name + "'},'distinguisherMethod':{'type':'ByUser'},'rules':[{'subjects':" + subjects
                        + ",'resourceRules':[{'verbs':['*'],'apiGroups':['*'],'resources':['*'],'namespaces':['*'],"
                        + "'clusterScope':true}]}]}}");
    }

    private static void create(String path, String json) throws Exception {
        assertThat(server.send("POST", path, json.replace('\'', '"'), TestApiServer.ADMIN_TOKEN)
                        .statusCode())
                .isEqualTo(201);
    }
}
