package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.davit.await.Await;
import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.RunningCommand;
import io.davit.port.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guide's Autoscaler on real Kubernetes, alongside its HPA controller, with a real Prometheus. */
@Tag("e2e")
class AutoscalerIT {

    @TempDir
    private Path temp;

    private AutoscalingCluster cluster;
    private HttpServer exporter;
    private volatile int queueLength;
    private int evaluationCount;

    @BeforeEach
    void start() throws Exception {
        exporter = HttpServer.create(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/metrics", exchange -> {
                    byte[] page =
                            ("jobs_waiting{queue=\"orders\"} " + queueLength + "\n").getBytes(StandardCharsets.UTF_8);
                    exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
                    exchange.sendResponseHeaders(200, page.length);
                    try (exchange) {
                        exchange.getResponseBody().write(page);
                    }
                });
        exporter.start();
        cluster = new AutoscalingCluster(temp);
        cluster.start("*");
    }

    @AfterEach
    void stop() throws Exception {
        exporter.stop(0);
        cluster.stop();
    }

    @Test
    void scalesFromZeroAndBackAndSurvivesAnOutage() throws Exception {
        String address = freeAddress();
        String manifest = Guide.readPage("autoscaling.md")
                .yamlContaining("kind: Autoscaler\n")
                .replace("cooldownPeriod: 5m", "cooldownPeriod: 1s")
                .replace("after: 45s", "after: 1s");
        try (RunningCommand operator = cluster.startOperator("--davit.hpa.prometheus.url=http://" + address)) {
            try (var _ = startPrometheus(address)) {
                apply(AutoscalingCluster.deploymentYaml("worker", 0) + "---\n" + manifest
                        + AutoscalingCluster.deploymentYaml("web", 3) + """
                        ---
                        apiVersion: autoscaling/v2
                        kind: HorizontalPodAutoscaler
                        metadata: {name: web, annotations: {hpa.davit.io/paused: "true"}}
                        spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
                        """);
                assertAdmissionRequiresAuthorPermissions(manifest);
                awaitState("0 True");
                queueLength = 40;
                awaitState("4 True");
                queueLength = 0;
                awaitState("0 True");
                queueLength = 40;
                awaitState("4 True");
            }
            awaitState("4 False");
            cluster.run("kubectl scale deployment worker --replicas 0");
            awaitState("2 False");

            cluster.run("kubectl patch autoscaler worker --type merge -p '{\"spec\": {\"replicasOnDeletion\": 3}}'");
            eventually(() -> assertThat(cluster.run("kubectl get autoscaler worker -o jsonpath={.metadata.finalizers}"))
                    .contains("restore-replicas"));
            cluster.run("kubectl delete autoscaler worker");
            assertThat(replicas("worker")).isEqualTo("3");
            eventually(() -> assertThat(cluster.run("kubectl describe deployment worker"))
                    .contains("ReplicasRestored"));
            cluster.run("kubectl create --dry-run=server -f "
                    + cluster.writeTempFile(Guide.readPage("autoscaling.md")
                            .yamlContaining("consumerGroup:")
                            .replace("spec:\n", manifest.substring(0, manifest.indexOf("  triggers:")))));

            eventually(() -> assertThat(replicas("web"))
                    .as("the built-in controller ignores the annotation")
                    .isEqualTo("2"));
            eventually(() -> assertThat(cluster.run("kubectl get events --field-selector reason=AnnotationIgnored"))
                    .contains("hpa.davit.io/paused has no effect"));
            assertThat(Files.readString(operator.outputFile())).doesNotContain("forbidden", "\tat ");
        }
    }

    private void assertAdmissionRequiresAuthorPermissions(String manifest) throws Exception {
        String create = "kubectl create --dry-run=server --as dev -f "
                + cluster.writeTempFile(
                        manifest.replaceFirst("name: worker", "name: other")
                                .replace(
                                        "  - name: orders\n",
                                        "  - name: orders\n    url: https://metrics.example.com\n    secretRef: {name: login}\n"));
        grantToDevUser("autoscalers", "--verb create --resource autoscalers.davit.io");
        eventually(() -> assertThat(cluster.run(create + " || true"))
                .contains("requires permission to update deployments/scale"));
        grantToDevUser("scale", "--verb update --resource deployments/scale --resource-name worker");
        eventually(() ->
                assertThat(cluster.run(create + " || true")).contains("using a Secret requires permission to get it"));
        grantToDevUser("secret", "--verb get --resource secrets --resource-name login");
        eventually(() -> assertThat(cluster.run(create + " || true")).contains("created"));
    }

    private void grantToDevUser(String role, String rule) throws Exception {
        cluster.run("kubectl create role %1$s %2$s && kubectl create rolebinding %1$s --role %1$s --user dev"
                .formatted(role, rule));
    }

    private RunningCommand startPrometheus(String address) throws IOException {
        String configuration =
                cluster.writeTempFile("""
                global: {scrape_interval: 500ms, scrape_timeout: 500ms}
                scrape_configs: [{job_name: queue, static_configs: [{targets: ['127.0.0.1:%d']}]}]
                """.formatted(exporter.getAddress().getPort()));
        return Checkout.newTerminal()
                .start("exec prometheus --config.file=%s --storage.tsdb.path=%s --web.listen-address=%s"
                        .formatted(configuration, quote(temp.resolve("prometheus")), address));
    }

    private static String freeAddress() {
        return "127.0.0.1:" + FreePort.next();
    }

    private void apply(String manifests) throws Exception {
        cluster.run("kubectl apply -f " + cluster.writeTempFile(manifests));
    }

    private String replicas(String deployment) throws Exception {
        return cluster.run("kubectl get deployment %s -o jsonpath={.spec.replicas}".formatted(deployment));
    }

    /** Waits for a replica count and a status of {@code Ready}. A changed annotation saves the wait for the next periodic evaluation. */
    private void awaitState(String expected) {
        eventually(() -> {
            String ready = cluster.run(
                    "kubectl annotate --overwrite autoscaler worker evaluation=%d -o 'jsonpath={.status.conditions[?(@.type==\"Ready\")].status}'"
                            .formatted(evaluationCount++));
            assertThat(replicas("worker") + " " + ready).isEqualTo(expected);
        });
    }

    private static void eventually(ThrowingRunnable assertion) {
        Await.atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(700)).untilAsserted(assertion);
    }
}
