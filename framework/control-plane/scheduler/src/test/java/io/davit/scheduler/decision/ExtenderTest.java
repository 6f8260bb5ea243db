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
import io.fabric8.kubernetes.api.model.PodBuilder;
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

    private static final String REJECT_ALL_RESPONSE = """
            {"Nodes": {"items": []}, "FailedNodes": {"a": "too warm", "b": "too warm", "c": "too warm"}}""";

    private final Map<String, JsonNode> requestsByPath = new ConcurrentHashMap<>();
    private final ClusterFixture clusterFixture = new ClusterFixture();
    private HttpServer server;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        clusterFixture.addNode("a");
        clusterFixture.addNode("b");
        clusterFixture.addNode("c");
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    private void stubResponse(String path, int code, String body) {
        server.createContext(path, exchange -> {
            requestsByPath.put(path, new ObjectMapper().readTree(exchange.getRequestBody()));
            exchange.sendResponseHeaders(code, body.length());
            try (exchange) {
                exchange.getResponseBody().write(body.getBytes(java.nio.charset.StandardCharsets.UTF_8));
            }
        });
    }

    private JsonNode requestTo(String path) {
        return Objects.requireNonNull(requestsByPath.get(path), path);
    }

    private Profile profileWithExtender(String settings) {
        return Profile.fromConfiguration(SchedulerConfiguration.read(
                        """
                        apiVersion: kubescheduler.config.k8s.io/v1
                        kind: KubeSchedulerConfiguration
                        profiles: [{schedulerName: mine}]
                        extenders: [{urlPrefix: "http://127.0.0.1:%d/x", %s}]
                        """.formatted(server.getAddress().getPort(), settings)))
                .getFirst();
    }

    private Decision schedule(PodInfo pod, String settings) {
        return Decision.schedule(pod, clusterFixture.snapshot(), profileWithExtender(settings), new SchedulerRandom(1));
    }

    @Test
    void filtersNodesByName() {
        stubResponse("/x/filter", 200, """
                {"NodeNames": ["b", "c"], "FailedNodes": {"a": "too warm"}}""");
        stubResponse("/x/score", 200, """
                [{"Host": "b", "Score": 1}, {"Host": "c", "Score": 9}]""");

        assertThat(schedule(
                        clusterFixture.newPod("", ""),
                        "filterVerb: filter, prioritizeVerb: score, nodeCacheCapable: true"))
                .isEqualTo(new Decision.NodeSelected("c"));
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
        stubResponse("/x/filter", 200, """
                {"Nodes": {"items": []}, "FailedNodes": {"a": "too warm", "b": "too warm"},
                 "FailedAndUnresolvableNodes": {"c": "no power"}}""");

        assertThat(schedule(clusterFixture.newPod("", ""), "filterVerb: filter"))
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
    void extenderCanRejectTheNominatedNode() {
        stubResponse("/x/filter", 200, REJECT_ALL_RESPONSE);
        PodInfo nominated =
                PodInfo.of(new PodBuilder(clusterFixture.newPod("", "").pod())
                        .withNewStatus()
                        .withNominatedNodeName("a")
                        .endStatus()
                        .build());

        assertThat(schedule(nominated, "filterVerb: filter")).isInstanceOf(Decision.Unschedulable.class);
    }

    @Test
    void doesNotPreemptOnNodesRejectedByExtender() {
        stubResponse("/x/filter", 200, REJECT_ALL_RESPONSE);
        clusterFixture.nodes.forEach(node -> node.addPod(clusterFixture.newPod("", "priority: 1")));

        assertThat(schedule(clusterFixture.newPod("", "priority: 10"), "filterVerb: filter"))
                .isInstanceOfSatisfying(
                        Decision.Unschedulable.class,
                        decision -> assertThat(decision.message()).contains("3 No preemption victims found"));
    }

    @Test
    void failsSchedulingOnExtenderErrorUnlessIgnorable() {
        stubResponse("/x/filter", 500, "");

        assertThat(schedule(clusterFixture.newPod("", ""), "filterVerb: filter"))
                .isInstanceOfSatisfying(
                        Decision.Failed.class,
                        created -> assertThat(created.message()).endsWith("/x/filter responded with 500"));
        assertThat(schedule(clusterFixture.newPod("", ""), "filterVerb: filter, ignorable: true"))
                .isInstanceOf(Decision.NodeSelected.class);
    }

    @Test
    void callsExtenderOnlyForManagedResources() {
        String settings = "filterVerb: filter, managedResources: [{name: example.com/lamp, ignoredByScheduler: true}]";

        assertThat(schedule(clusterFixture.newPod("", ""), settings)).isInstanceOf(Decision.NodeSelected.class);
        stubResponse("/x/filter", 200, """
                {"Nodes": {"items": [{"metadata": {"name": "b"}}]}}""");
        assertThat(schedule(
                        clusterFixture.newPod(
                                "", "containers: [{name: c, image: i, resources: {requests: {example.com/lamp: 1}}}]"),
                        settings))
                .isEqualTo(new Decision.NodeSelected("b"));
    }

    @Test
    void delegatesBindingToExtender() {
        stubResponse("/x/bind", 200, "{}");
        stubResponse("/x/refuse", 200, """
                {"Error": "no"}""");
        PodInfo pod = clusterFixture.newPod("", "");
        Extender binder = profileWithExtender("bindVerb: bind").extenders().getFirst();

        assertThat(binder.isBinderFor(pod)).isTrue();
        assertThatCode(() -> binder.bind(pod.pod(), "a")).doesNotThrowAnyException();
        assertThat(requestTo("/x/bind").toString()).isEqualTo("""
                        {"PodName":"p1","PodNamespace":"default","PodUID":"u1","Node":"a"}""");
        Extender rejecting = profileWithExtender("bindVerb: refuse").extenders().getFirst();
        assertThatThrownBy(() -> rejecting.bind(pod.pod(), "a")).hasMessageEndingWith("/x/refuse: no");
    }
}
