package io.davit.app.hpa;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.RunningServerTest;
import io.davit.await.Await;
import io.davit.crds.autoscaling.Autoscaler;
import io.davit.storage.embedded.EmbeddedStore;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class HpaCommandTest {

    private StringWriter said = new StringWriter();

    @TempDir
    Path temp;

    @Test
    void explainsAnAutoscalerAndTriesChangesOfIt() {
        try (EmbeddedStore store = EmbeddedStore.open(temp.resolve("store"))) {
            put(store, "/registry/namespaces/shop", """
                    {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop","uid":"0"}}""");
            put(store, "/registry/deployments/shop/web", """
                    {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web","namespace":"shop","uid":"1"},\
                    "spec":{"replicas":3,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},\
                    "spec":{"containers":[{"name":"web","image":"web"}]}}},"status":{"replicas":3}}""");
            put(store, "/registry/horizontalpodautoscalers/shop/web", """
                    {"apiVersion":"autoscaling/v2","kind":"HorizontalPodAutoscaler","metadata":{"name":"web","namespace":"shop","uid":"2"},\
                    "spec":{"scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"web"},"minReplicas":2,"maxReplicas":10,\
                    "metrics":[{"type":"Resource","resource":{"name":"cpu","target":{"type":"Utilization","averageUtilization":80}}}]}}""");
        }
        try (RunningServer runningServer = RunningServer.of(RunningServerTest.plan(temp, 0, null))) {
            String kubeconfig = runningServer.kubeconfig().toString();

            assertThat(run(kubeconfig, "explain", "web", "-n", "shop"))
                    .startsWith("shop/web scales Deployment web, which has 3 of 2 to 10 replicas.")
                    .contains("1. The Resource metric is unavailable.", "Result: stay at 3 replicas.")
                    .contains("hpa.davit.io/record=true", "In charge: the HPA controller of Davit's control plane.");
            assertThat(run(kubeconfig, "explain", "web"))
                    .startsWith("davit hpa explain: HorizontalPodAutoscaler \"web\" not found in namespace default");
            assertThat(run(kubeconfig, "replay", "web", "-n", "shop"))
                    .startsWith("davit hpa replay: shop/web has no recorded load: specify one with --load steps");
            assertThat(run(kubeconfig, "replay", "web", "-n", "shop", "--load", "steps", "--set", "maxReplicas=5"))
                    .contains("+ with the change", "peak at 5 replicas instead of");
            assertThat(run(kubeconfig, "replay", "web", "-n", "shop", "--load", "steps", "--set", "behavior.up.x=5"))
                    .contains("unknown field \"spec.behavior.up\"");
            assertThat(run(kubeconfig, "replay", "web", "-n", "shop", "--load", "steps", "--set", "maxReplicas=1"))
                    .contains("spec.maxReplicas: Invalid value: 1: must be greater than or equal to `minReplicas`");
            assertThat(run(kubeconfig, "replay", "web", "-n", "shop", "--load", "steps", "-o", "svg"))
                    .startsWith("<svg");

            explainsAndReplaysAnAutoscaler(kubeconfig);
        }
    }

    private void explainsAndReplaysAnAutoscaler(String kubeconfig) {
        try (KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(new File(kubeconfig)))
                .build()) {
            client.load(Autoscaler.class.getResourceAsStream("/META-INF/fabric8/autoscalers.davit.io-v1.yml"))
                    .create();
            String yaml = """
                    apiVersion: davit.io/v1
                    kind: Autoscaler
                    metadata: {name: web, namespace: shop}
                    spec:
                      scaleTargetRef: {name: web}
                      minReplicas: 0
                      maxReplicas: 10
                      recommendOnly: true
                      triggers: [{name: queue, prometheus: {query: jobs}, target: {averageValue: 10}}]
                    status: {triggers: [{name: queue, value: "55"}]}
                    """;
            Await.atMost(Duration.ofSeconds(30))
                    .ignoreExceptions()
                    .until(() -> client.resource(yaml).create() != null);
            client.resource(yaml).updateStatus();
        }

        assertThat(run(kubeconfig, "explain", "web", "-n", "shop")).contains("select it with autoscaler/web");
        assertThat(run(kubeconfig, "explain", "autoscaler/web", "-n", "shop"))
                .startsWith("Autoscaler shop/web scales Deployment web, which has 3 of 0 to 10 replicas.")
                .contains(
                        "Recommendation: scale from 3 to 6 replicas.",
                        "In charge: HorizontalPodAutoscaler web, because");
        assertThat(run(
                        kubeconfig,
                        "replay",
                        "autoscaler/web",
                        "-n",
                        "shop",
                        "--load",
                        "steps",
                        "--set",
                        "minReplicas=5"))
                .contains("+ with the change", "replica-hours instead of");
        assertThat(run(
                        kubeconfig,
                        "replay",
                        "autoscaler/web",
                        "-n",
                        "shop",
                        "--load",
                        "steps",
                        "--set",
                        "minReplicas=11"))
                .contains("minReplicas must not exceed maxReplicas");
    }

    private static void put(EmbeddedStore store, String key, String value) {
        store.compareAndSet(key, 0, value.getBytes(StandardCharsets.UTF_8));
    }

    private String run(String kubeconfig, String... words) {
        said = new StringWriter();
        CommandLine davit = Davit.commandLine();
        davit.setOut(new PrintWriter(said, true));
        davit.setErr(new PrintWriter(said, true));
        List<String> arguments = new ArrayList<>(List.of("hpa"));
        arguments.addAll(List.of(words));
        arguments.addAll(List.of("--kubeconfig", kubeconfig));
        davit.execute(arguments.toArray(String[]::new));
        return said.toString();
    }
}
