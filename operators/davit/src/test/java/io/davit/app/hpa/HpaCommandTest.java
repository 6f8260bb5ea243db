package io.davit.app.hpa;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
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
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
class HpaCommandTest {

    private StringWriter output = new StringWriter();

    @TempDir
    Path temp;

    @Test
    void explainsAnAutoscalerAndSimulatesChanges() throws IOException {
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
        try (RunningServer runningServer = RunningServer.launch(RunningServerTest.startupConfig(temp, 0, null))) {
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

            assertExplainsAndReplaysAutoscaler(kubeconfig);
            assertReplaysPrometheusTimeRange(kubeconfig);
            assertImportsFromFilesAndCluster(kubeconfig);
        }
    }

    private void assertExplainsAndReplaysAutoscaler(String kubeconfig) {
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

    /** The queue has 50 jobs at the start of the hour, and no samples afterward. */
    private void assertReplaysPrometheusTimeRange(String kubeconfig) throws IOException {
        HttpServer prometheus = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/api/v1/query_range", exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write("""
        {"status": "success", "data": {"result": [{"values": [[1772323200, "20"]]}, {"values": [[1772323200, "30"]]}]}}
        """.getBytes(StandardCharsets.UTF_8));
                    }
                });
        prometheus.start();
        String replay = "replay -n shop --from 2026-03-01 --to 2026-03-01T01:00:00Z --prometheus http://127.0.0.1:"
                + prometheus.getAddress().getPort();
        try {
            assertThat(run(
                            kubeconfig,
                            (replay + " autoscaler/web --set triggers[0].target.averageValue=25").split(" ")))
                    .contains("peak at 2 replicas instead of 5, use 2.0 replica-hours instead of 5.0");
            assertThat(run(kubeconfig, (replay + " hpa/web").split(" "))).contains("specify --query cpu=PROMQL");
            assertThat(run(kubeconfig, (replay + " hpa/web --query cpu=sum(usage)").split(" ")))
                    .contains("peak at 10 replicas");
            assertThat(run(kubeconfig, "replay", "web", "--from", "7d")).contains("require --prometheus");
        } finally {
            prometheus.stop(0);
        }
    }

    private void assertImportsFromFilesAndCluster(String kubeconfig) throws IOException {
        String manifests = """
        apiVersion: keda.sh/v1alpha1
        kind: ScaledObject
        metadata: {name: orders, namespace: shop, annotations: {autoscaling.keda.sh/paused-replicas: "2"}}
        spec:
          scaleTargetRef: {name: web}
          pollingInterval: 10
          triggers:
          - type: kafka
            authenticationRef: {name: login}
            metadata: {bootstrapServers: "kafka:9093", consumerGroup: orders, tls: enable}
        ---
        apiVersion: keda.sh/v1alpha1
        kind: ScaledObject
        metadata: {name: sessions, namespace: shop}
        spec: {scaleTargetRef: {name: web}, triggers: [{type: redis}]}
        ---
        apiVersion: keda.sh/v1alpha1
        kind: TriggerAuthentication
        metadata: {name: login, namespace: shop}
        spec: {secretTargetRef: [{parameter: ca, name: kafka, key: ca}]}
        """;
        String output = run(
                kubeconfig,
                "import",
                "-f",
                Files.writeString(temp.resolve("keda.yaml"), manifests).toString());
        assertThat(output)
                .contains(
                        "pausedReplicas: 2",
                        "ScaledObject shop/sessions is not converted",
                        "kafka://kafka:9093",
                        "Converted 1 of 2.");
        assertThat(run(kubeconfig, "import")).contains("KEDA is not installed");
        try (KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(new File(kubeconfig)))
                .build()) {
            client.resource(output.substring(0, output.indexOf("ScaledObject"))).serverSideApply();
            for (String kind : List.of("ScaledObject", "TriggerAuthentication")) {
                client.resource("""
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: %2$ss.keda.sh}
        spec:
          group: keda.sh
          scope: Namespaced
          names: {kind: %1$s, plural: %2$ss}
          versions: [{name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
        """.formatted(kind, kind.toLowerCase(Locale.ROOT)))
                        .create();
            }
            Await.atMost(Duration.ofSeconds(30))
                    .ignoreExceptions()
                    .until(() -> client.resourceList(manifests).serverSideApply() != null);
        }
        assertThat(run(kubeconfig, "import", "-A")).isEqualTo(output);
    }

    private static void put(EmbeddedStore store, String key, String value) {
        store.compareAndSet(key, 0, value.getBytes(StandardCharsets.UTF_8));
    }

    private String run(String kubeconfig, String... args) {
        output = new StringWriter();
        CommandLine davit = Davit.commandLine("hpa");
        davit.setOut(new PrintWriter(output, true));
        davit.setErr(new PrintWriter(output, true));
        List<String> arguments = new ArrayList<>(List.of("hpa"));
        arguments.addAll(List.of(args));
        arguments.addAll(List.of("--kubeconfig", kubeconfig));
        davit.execute(arguments.toArray(String[]::new));
        return output.toString();
    }
}
