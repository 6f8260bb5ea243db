package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.davit.e2e.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Breaks resources of the operator of {@code davit new} in different ways at once, and examines them as an on-call
 * engineer would: from the alert, through {@code davit explain}, to a test that reproduces the condition.
 */
@Tag("e2e")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StuckResourcesIT {

    private static final String NOT_READY = "OperatorResourceNotReady";

    /** Each is named after its WebPage. */
    enum Fault {
        IMAGE(
                NOT_READY,
                "ImagePullBackOff",
                "registry.invalid/agent:1",
                patchDeployment("template: {spec: {containers: [{name: agent, image: 'registry.invalid/agent:1'}]}}")),
        SCHEDULING(
                NOT_READY,
                "Unschedulable",
                "didn't match Pod's node affinity/selector",
                patchDeployment("template: {spec: {nodeSelector: {disk: none}}}")),
        VOLUME(NOT_READY, "FailedMount", "secret \"absent\" not found", patchDeployment("""
                template: {spec: {volumes: [{name: tls, secret: {secretName: absent}}],
                  containers: [{name: nginx, volumeMounts: [{name: tls, mountPath: /tls}]}]}}""")),
        MEMORY(NOT_READY, "OOMKilled", "more memory than its limit", patchDeployment("""
                minReadySeconds: 60, template: {spec: {containers: [{name: nginx, resources: {limits: {memory: 32Mi}},
                  command: [dd, if=/dev/zero, of=/dev/null, bs=64M]}]}}""")),
        CRASH(NOT_READY, "CrashLoopBackOff", "exit code 3", patchDeployment("""
                minReadySeconds: 60,
                template: {spec: {containers: [{name: nginx, command: [sh, -c, exit 3]}]}}""")),
        DEADLINE("OperatorResourceStalled", "DeploymentFailed", "Insufficient cpu", patchDeployment("""
                progressDeadlineSeconds: 10,
                template: {spec: {containers: [{name: nginx, resources: {requests: {cpu: 1000}}}]}}""")),
        FINALIZER("OperatorResourceDeletionStuck", "", "example.com/archive", """
                kubectl patch webpage $page --namespace shop --type merge --patch '{"metadata": {"finalizers": ["example.com/archive"]}}'
                kubectl delete webpage $page --namespace shop --wait=false
                """);

        private final String alert;
        private final String reason;
        private final String cause;
        private final String command;

        Fault(String alert, String reason, String cause, String command) {
            this.alert = alert;
            this.reason = reason;
            this.cause = cause;
            this.command = command;
        }

        /** Sets fields that the operator does not own, as another tool might. */
        private static String patchDeployment(String spec) {
            return "kubectl patch deployment $page --namespace shop --patch " + quote("spec: {" + spec + "}");
        }

        String page() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path cluster;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path temp;

    private Node node;
    private WebPagesProject project;
    private Prometheus prometheus;

    @BeforeAll
    void installAndBreak() throws Exception {
        node = new Node(cluster);
        project = WebPagesProject.create(temp);
        node.start(System.getProperty("kubernetes.newest"));
        project.buildFor(node);
        Prometheus.installRuleCrd(node);
        project.install(node, """
                alerts: {enabled: true, stalledSeconds: 45, notReadySeconds: 45, deletionSeconds: 45}
                dashboards: {enabled: true}
                """);
        prometheus = Prometheus.start(node);
        prometheus.discoverPods();
        node.run("kubectl create namespace shop");
        for (String page : Stream.concat(
                        Stream.of("healthy"), Stream.of(Fault.values()).map(Fault::page))
                .toList()) {
            node.apply(
                    "{apiVersion: example.com/v1, kind: WebPage, metadata: {name: %s, namespace: shop}, spec: {html: Ahoy}}"
                            .formatted(page));
        }
        node.run("kubectl wait webpages --all --namespace shop --for condition=Ready --timeout 5m");
        assertThat(prometheus.firingAlerts()).isEmpty();
        for (Fault fault : Fault.values()) {
            node.run("page=" + fault.page() + "\n" + fault.command);
        }
    }

    @AfterAll
    void stop() throws Exception {
        try {
            if (prometheus != null) {
                prometheus.close();
            }
        } finally {
            node.stop();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Order(1)
    void alertLeadsToTheCause(Fault fault) throws Exception {
        Node.eventually(() -> assertThat(alertsOf(fault.page())).singleElement().satisfies(alert -> {
            assertThat(alert.at("/labels/alertname").asString()).isEqualTo(fault.alert);
            assertThat(alert.at("/annotations/summary").asString())
                    .contains("WebPage shop/" + fault.page(), fault.reason);
        }));
        String description =
                alertsOf(fault.page()).getFirst().at("/annotations/description").asString();
        String command =
                description.substring(description.indexOf("davit explain")).replaceFirst("davit", "");
        Path saved = Files.createDirectories(project.directory().resolve("src/test/resources/saved"))
                .resolve(fault.page() + ".yaml");

        Path output = temp.resolve(fault.page() + ".txt");
        node.run("%s%s --save %s >%s".formatted(Checkout.DAVIT_COMMAND, command, quote(saved), quote(output)));
        String explanation = Files.readString(output);

        assertThat(explanation.lines().findFirst().orElseThrow()).contains("WebPage shop/" + fault.page(), fault.cause);
        assertThat(explanation).contains("in Pod operators/web-pages-");
    }

    @Test
    @Order(2)
    void noOtherAlertFires() throws Exception {
        assertThat(prometheus.firingAlerts())
                .map(alert -> alert.at("/labels/resource_name").asString(""))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Fault.values()).map(Fault::page).toList());
    }

    @Test
    @Order(3)
    void dashboardQueriesReturnData() throws Exception {
        JsonNode files = node.get("configmaps --namespace operators --selector grafana_dashboard=1")
                .at("/items/0/data");
        JsonNode dashboard = JsonMapper.shared()
                .readTree(files.valueStream().findFirst().orElseThrow().asString());
        List<String> queries = dashboard.findValuesAsString("expr");

        assertThat(queries).hasSizeGreaterThan(15);
        for (String query : queries) {
            List<JsonNode> series = prometheus.query(query.replace("$__rate_interval", "5m"));
            // This operator has no webhooks.
            if (!query.contains("webhook")) {
                assertThat(series).as(query).isNotEmpty();
            }
        }
    }

    @Test
    @Order(4)
    void agesAndAlertsSurviveARestartOfTheOperator() throws Exception {
        String ages = "{__name__=~'davit_operator_resource_(not_ready|deleting)_seconds'}";
        List<JsonNode> before = prometheus.query(ages);
        String formerPod = before.getFirst().at("/metric/instance").asString();
        List<String> activeSince = prometheus.firingAlerts().stream()
                .map(alert -> alert.path("activeAt").asString())
                .toList();
        Map<String, Double> starts = startTimes(before);

        node.run("kubectl delete pods --all --namespace operators");
        node.run("kubectl wait pods --all --namespace operators --for condition=Ready --timeout 5m");
        prometheus.discoverPods();

        Node.eventually(() -> assertThat(prometheus.query(ages))
                .hasSameSizeAs(Fault.values())
                .noneMatch(series -> series.at("/metric/instance").asString().equals(formerPod)));
        assertThat(startTimes(prometheus.query(ages)))
                .allSatisfy((page, start) -> assertThat(start).isCloseTo(starts.get(page), within(20.0)));
        assertThat(prometheus.firingAlerts())
                .map(alert -> alert.path("activeAt").asString())
                .containsExactlyInAnyOrderElementsOf(activeSince);
        assertThat(new IncidentCollector(node).forbiddenRequests()).isEmpty();
    }

    @Test
    @Order(5)
    void savedFilesReproduceTheConditionsInATest() throws Exception {
        String test = "src/test/java/com/example/webpages/SavedPagesTest.java";
        Files.copy(
                Path.of("src/test/projects/saved-pages").resolve(test),
                project.directory().resolve(test));

        assertThat(project.terminal().run("./mvnw -B test -Dtest=SavedPagesTest"))
                .contains("Tests run: 13, Failures: 0, Errors: 0, Skipped: 0");
    }

    private List<JsonNode> alertsOf(String page) throws IOException, InterruptedException {
        return prometheus.firingAlerts().stream()
                .filter(alert -> alert.at("/labels/resource_name").asString("").equals(page))
                .toList();
    }

    /** Subtracts each resource's age from the time of the query. */
    private static Map<String, Double> startTimes(List<JsonNode> ages) {
        return ages.stream()
                .collect(Collectors.toMap(
                        series -> series.at("/metric/resource_name").asString(),
                        series -> series.at("/value/0").asDouble()
                                - Double.parseDouble(series.at("/value/1").asString())));
    }
}
