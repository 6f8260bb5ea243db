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

    private final Map<String, JsonNode> questions = new ConcurrentHashMap<>();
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

    private void answer(String path, int code, String body) {
        server.createContext(path, exchange -> {
            questions.put(path, new ObjectMapper().readTree(exchange.getRequestBody()));
            exchange.sendResponseHeaders(code, body.length());
            try (exchange) {
                exchange.getResponseBody().write(body.getBytes(java.nio.charset.StandardCharsets.UTF_8));
            }
        });
    }

    private JsonNode question(String path) {
        return Objects.requireNonNull(questions.get(path), path);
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
        return Decision.of(pod, clusterFixture.state(), profile(settings), new SchedulerRandom(1));
    }

    @Test
    void chooseAmongNodesByName() {
        answer("/x/filter", 200, """
                {"NodeNames": ["b", "c"], "FailedNodes": {"a": "too warm"}}""");
        answer("/x/score", 200, """
                [{"Host": "b", "Score": 1}, {"Host": "c", "Score": 9}]""");

        assertThat(decide(
                        clusterFixture.pod("", ""),
                        "filterVerb: filter, prioritizeVerb: score, nodeCacheCapable: true"))
                .isEqualTo(new Decision.Chosen("c"));
        assertThat(question("/x/filter").path("NodeNames")).hasSize(3);
        assertThat(question("/x/filter")
                        .path("Pod")
                        .path("metadata")
                        .path("name")
                        .asText())
                .isEqualTo("p1");
        assertThat(question("/x/score").path("NodeNames")).hasSize(2);
    }

    @Test
    void getWholeNodesIfTheyKnowNone() {
        answer("/x/filter", 200, """
                {"Nodes": {"items": []}, "FailedNodes": {"a": "too warm", "b": "too warm"},
                 "FailedAndUnresolvableNodes": {"c": "no power"}}""");

        assertThat(decide(clusterFixture.pod("", ""), "filterVerb: filter"))
                .isEqualTo(new Decision.Unschedulable(
                        "0/3 nodes are available: 1 no power, 2 too warm. no new claims to deallocate, preemption:"
                                + " 0/3 nodes are available: 1 Preemption is not helpful for scheduling, 2 No"
                                + " preemption victims found for incoming pod."));
        assertThat(question("/x/filter")
                        .path("Nodes")
                        .path("items")
                        .path(0)
                        .path("metadata")
                        .path("name")
                        .asText())
                .isEqualTo("a");
    }

    @Test
    void holdPodsUpOnlyIfTheyMatter() {
        answer("/x/filter", 500, "");

        assertThat(decide(clusterFixture.pod("", ""), "filterVerb: filter"))
                .isInstanceOfSatisfying(
                        Decision.Failed.class,
                        made -> assertThat(made.message()).endsWith("/x/filter answered 500"));
        assertThat(decide(clusterFixture.pod("", ""), "filterVerb: filter, ignorable: true"))
                .isInstanceOf(Decision.Chosen.class);
    }

    @Test
    void areAskedOnlyAboutTheirResources() {
        String settings = "filterVerb: filter, managedResources: [{name: example.com/lamp, ignoredByScheduler: true}]";

        assertThat(decide(clusterFixture.pod("", ""), settings)).isInstanceOf(Decision.Chosen.class);
        answer("/x/filter", 200, """
                {"Nodes": {"items": [{"metadata": {"name": "b"}}]}}""");
        assertThat(decide(
                        clusterFixture.pod(
                                "", "containers: [{name: c, image: i, resources: {requests: {example.com/lamp: 1}}}]"),
                        settings))
                .isEqualTo(new Decision.Chosen("b"));
    }

    @Test
    void bindPods() {
        answer("/x/bind", 200, "{}");
        answer("/x/refuse", 200, """
                {"Error": "no"}""");
        PodInfo pod = clusterFixture.pod("", "");
        Extender binder = profile("bindVerb: bind").extenders().getFirst();

        assertThat(binder.binds(pod)).isTrue();
        assertThatCode(() -> binder.bind(pod.pod(), "a")).doesNotThrowAnyException();
        assertThat(question("/x/bind").toString()).isEqualTo("""
                        {"PodName":"p1","PodNamespace":"default","PodUID":"u1","Node":"a"}""");
        Extender refusing = profile("bindVerb: refuse").extenders().getFirst();
        assertThatThrownBy(() -> refusing.bind(pod.pod(), "a")).hasMessageEndingWith("/x/refuse: no");
    }
}
