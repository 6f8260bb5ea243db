package io.davit.scheduler.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.profile.Extender;
import io.davit.scheduler.profile.Profile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExtenderTest {

    private final Map<String, JsonNode> requests = new ConcurrentHashMap<>();
    private final ClusterFixture clusterFixture = new ClusterFixture();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        clusterFixture.node("a");
        clusterFixture.node("b");
        clusterFixture.node("c");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void stub(String path, int code, String body) {
        server.createContext(path, exchange -> {
            requests.put(path, new ObjectMapper().readTree(exchange.getRequestBody()));
            exchange.sendResponseHeaders(code, body.length());
            try (exchange) {
                exchange.getResponseBody().write(body.getBytes(java.nio.charset.StandardCharsets.UTF_8));
            }
        });
    }

    private JsonNode requestTo(String path) {
        return Objects.requireNonNull(requests.get(path), path);
    }

    private Profile profile(String settings) {
        return Profile.of(SchedulerConfiguration.read(
                        """
                        apiVersion: kubescheduler.config.k8s.io/v1
                        kind: KubeSchedulerConfiguration
                        profiles: [{schedulerName: mine}]
                        extenders: [{urlPrefix: "http://127.0.0.1:%d/x", %s}]
                        """.formatted(server.getAddress().getPort(), settings)))
                .getFirst();
    }

    private Decision decide(PodInfo pod, String settings) {
        return Decision.of(pod, clusterFixture.snapshot(), profile(settings), new SchedulerRandom(1));
    }

    @Test
    void filtersNodesByName() {
        stub("/x/filter", 200, """
                {"NodeNames": ["b", "c"], "FailedNodes": {"a": "too warm"}}""");
        stub("/x/score", 200, """
                [{"Host": "b", "Score": 1}, {"Host": "c", "Score": 9}]""");

        assertThat(decide(
                        clusterFixture.pod("", ""),
                        "filterVerb: filter, prioritizeVerb: score, nodeCacheCapable: true"))
                .isEqualTo(new Decision.Chosen("c"));
        assertThat(requestTo("/x/filter").path("NodeNames")).hasSize(3);
        assertThat(requestTo("/x/filter")
                        .path("Pod")
                        .path("metadata")
                        .path("name")
                        .asText())
                .isEqualTo("p1");
        assertThat(requestTo("/x/score").path("NodeNames")).hasSize(2);
    }

    @Test
    void sendsFullNodesUnlessNodeCacheCapable() {
        stub("/x/filter", 200, """
                {"Nodes": {"items": []}, "FailedNodes": {"a": "too warm", "b": "too warm"},
                 "FailedAndUnresolvableNodes": {"c": "no power"}}""");

        assertThat(decide(clusterFixture.pod("", ""), "filterVerb: filter"))
                .isEqualTo(new Decision.Unschedulable(
                        "0/3 nodes are available: 1 no power, 2 too warm. no new claims to deallocate, preemption:"
                                + " 0/3 nodes are available: 1 Preemption is not helpful for scheduling, 2 No"
                                + " preemption victims found for incoming pod."));
        assertThat(requestTo("/x/filter")
                        .path("Nodes")
                        .path("items")
                        .path(0)
                        .path("metadata")
                        .path("name")
                        .asText())
                .isEqualTo("a");
    }

    @Test
    void onlyNonIgnorableFailuresBlockPods() {
        stub("/x/filter", 500, "");

        assertThat(decide(clusterFixture.pod("", ""), "filterVerb: filter"))
                .isInstanceOfSatisfying(
                        Decision.Failed.class,
                        created -> assertThat(created.message()).endsWith("/x/filter answered 500"));
        assertThat(decide(clusterFixture.pod("", ""), "filterVerb: filter, ignorable: true"))
                .isInstanceOf(Decision.Chosen.class);
    }

    @Test
    void isCalledOnlyForManagedResources() {
        String settings = "filterVerb: filter, managedResources: [{name: example.com/lamp, ignoredByScheduler: true}]";

        assertThat(decide(clusterFixture.pod("", ""), settings)).isInstanceOf(Decision.Chosen.class);
        stub("/x/filter", 200, """
                {"Nodes": {"items": [{"metadata": {"name": "b"}}]}}""");
        assertThat(decide(
                        clusterFixture.pod(
                                "", "containers: [{name: c, image: i, resources: {requests: {example.com/lamp: 1}}}]"),
                        settings))
                .isEqualTo(new Decision.Chosen("b"));
    }

    @Test
    void bindsPods() {
        stub("/x/bind", 200, "{}");
        stub("/x/refuse", 200, """
                {"Error": "no"}""");
        PodInfo pod = clusterFixture.pod("", "");
        Extender binder = profile("bindVerb: bind").extenders().getFirst();

        assertThat(binder.isBinderFor(pod)).isTrue();
        assertThatCode(() -> binder.bind(pod.pod(), "a")).doesNotThrowAnyException();
        assertThat(requestTo("/x/bind").toString()).isEqualTo("""
                        {"PodName":"p1","PodNamespace":"default","PodUID":"u1","Node":"a"}""");
        Extender rejecting = profile("bindVerb: refuse").extenders().getFirst();
        assertThatThrownBy(() -> rejecting.bind(pod.pod(), "a")).hasMessageEndingWith("/x/refuse: no");
    }
}
