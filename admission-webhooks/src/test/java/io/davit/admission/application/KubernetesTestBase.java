package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.application.WebhookInstallation.Replica;
import io.davit.await.Await;
import io.davit.generator.chart.Helm;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Runs a replica behind kube-apiserver, with the chart's CRDs, settings and RBAC rules. */
@Tag("e2e")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
abstract class KubernetesTestBase {

    static final String NAMESPACE = "guard";
    static final String RELEASE_NAME = "davit-admission-webhooks";
    static final String WEBHOOK_CONFIGURATION_NAME = NAMESPACE + "-" + RELEASE_NAME;
    static final Path CONTROL_PLANE_SCRIPT = Path.of("../operators/e2e/src/test/sh/control-plane");

    Path workDir;
    AdmissionTestCluster cluster;
    WebhookInstallation installation;
    String[] replicaArguments;
    Replica replica;

    /** Returns the values of the chart. */
    abstract String chartValues();

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        workDir = directory;
        runControlPlaneScript(workDir, "up", "--disable-admission-plugins", "ServiceAccount");
        // The client retries each write that an outage blocks.
        cluster = AdmissionTestCluster.of(new ConfigBuilder(
                        Config.fromKubeconfig(workDir.resolve("kubeconfig").toFile()))
                .withRequestRetryBackoffLimit(5)
                .build());
        Stream.of(NAMESPACE, "platform", "shop").forEach(cluster::ensureNamespace);
        Files.writeString(workDir.resolve("values.yaml"), chartValues());
        new Helm(workDir)
                .run(
                        "install",
                        RELEASE_NAME,
                        ChartTest.CHART.toString(),
                        "--namespace=" + NAMESPACE,
                        "--values=" + workDir.resolve("values.yaml"));
        replicaArguments = HelmTest.deploymentArguments(cluster.client(), workDir);
        // Only a change of the policies updates the registration.
        installation = new WebhookInstallation(
                        cluster, NAMESPACE, WEBHOOK_CONFIGURATION_NAME, RELEASE_NAME + "-webhook")
                .withCheckInterval("1h");
        replica = startReplica();
    }

    Replica startReplica() throws IOException {
        Replica started = installation.start(cluster.config(NAMESPACE, RELEASE_NAME), List.of(), replicaArguments);
        started.awaitRegistered();
        return started;
    }

    @AfterAll
    void stop() throws Exception {
        try {
            installation.close();
            cluster.close();
        } finally {
            runControlPlaneScript(workDir, "down");
        }
    }

    void awaitDenial(ObjectNode object, String message) {
        Await.atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> assertThat(cluster.dryRun(object).message()).contains(message));
    }

    /** Returns the resource's condition once it has the reason. */
    JsonNode awaitConditionReason(ObjectNode resource, String reason) {
        Await.atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(
                                cluster.get(resource).at("/status/conditions/0").toString())
                        .contains("\"reason\":\"" + reason + "\""));
        return cluster.get(resource).at("/status/conditions/0");
    }

    static void runControlPlaneScript(Path workDir, String verb, String... flags)
            throws IOException, InterruptedException {
        Process process = new ProcessBuilder(Stream.concat(
                                Stream.of(CONTROL_PLANE_SCRIPT.toString(), verb, workDir.toString()), Stream.of(flags))
                        .toList())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
