package io.davit.app.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.app.server.RunningServer;
import io.davit.await.Await;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code davit up} on the data of an earlier start. */
@Tag("slow")
class RestartTest {

    private static final String SERVICE_CIDR_FLAG = "--service-cluster-ip-range=198.51.100.0/24";
    private static final String POD_CIDR_FLAG = "--cluster-cidr=203.0.113.0/24";
    private static final String KUBELET_NODE_MANIFEST = """
            apiVersion: v1
            kind: Node
            metadata: {name: kubelet}
            status: {nodeInfo: {containerRuntimeVersion: "containerd://2.0.0"}}
            """;
    private static final String BLOCKING_OBJECTS = """
            apiVersion: v1
            kind: ResourceQuota
            metadata: {name: nothing, namespace: default}
            spec: {hard: {services: 0}}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: down}
            webhooks:
            - name: down.example.com
              failurePolicy: Fail
              sideEffects: None
              admissionReviewVersions: [v1]
              clientConfig: {service: {namespace: default, name: absent}}
              rules: [{apiGroups: ["*"], apiVersions: ["*"], resources: ["*/*"], operations: ["*"]}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: deny}
            spec:
              matchConstraints: {resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], resources: ["*/*"], operations: ["*"]}]}
              validations: [{expression: "false"}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: deny}
            spec: {policyName: deny, validationActions: [Deny]}
            """;

    @TempDir
    Path data;

    @Test
    void webhooksPoliciesAndQuotasDoNotPreventStartup() {
        runWithServer(
                client -> {
                    client.services()
                            .inNamespace("default")
                            .withName("kubernetes")
                            .delete();
                    client.rbac().clusterRoles().withName("system:node-proxier").delete();
                    List<HasMetadata> blockers =
                            client.resourceList(BLOCKING_OBJECTS).items();
                    client.resource(blockers.getFirst()).create();
                    client.resource(blockers.getFirst())
                            .subresource("status")
                            .patch(
                                    PatchContext.of(PatchType.JSON_MERGE),
                                    "{\"status\": {\"hard\": {\"services\": \"0\"}, \"used\": {\"services\": \"0\"}}}");
                    blockers.stream()
                            .skip(1)
                            .forEach(object -> client.resource(object).create());
                },
                "--nodes=0",
                SERVICE_CIDR_FLAG);

        runWithServer(
                client -> {
                    assertThat(clusterIp(client, "default", "kubernetes")).isEqualTo("198.51.100.1");
                    assertThat(client.rbac()
                                    .clusterRoles()
                                    .withName("system:node-proxier")
                                    .get())
                            .isNotNull();
                    assertThat(systemConfigMapData(client, "kubelet-config")).containsKey("kubelet");
                    assertThatThrownBy(
                                    () -> client.resource(KUBELET_NODE_MANIFEST).create())
                            .hasMessageContaining("denied request");
                },
                "--runtime=none",
                POD_CIDR_FLAG);
    }

    @Test
    @Tag("e2e")
    void keepsCidrRangesAcrossRestartWithEncryption(@TempDir Path temp) throws IOException {
        String encryption = "--encryption-provider-config=" + Files.writeString(temp.resolve("encryption.yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: ["*.*"], providers: [{aesgcm: {keys: [{name: a, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}]}]
                """);
        runWithServer(client -> {}, encryption, "--runtime=none", SERVICE_CIDR_FLAG, POD_CIDR_FLAG);

        assertThatThrownBy(() -> runWithServer(client -> {}, encryption, "--service-cluster-ip-range=10.96.0.0/16"))
                .hasMessageContaining("is 198.51.100.0/24: omit the flag");
        runWithServer(
                client -> {
                    client.resource(KUBELET_NODE_MANIFEST).create();
                    eventually(() -> assertThat(client.nodes()
                                    .withName("kubelet")
                                    .require()
                                    .getSpec()
                                    .getPodCIDR())
                            .isEqualTo("203.0.113.0/24"));
                    eventually(() -> assertThat(clusterIp(client, "kube-system", "kube-dns"))
                            .isEqualTo("198.51.100.10"));
                },
                encryption,
                "--runtime=none");
    }

    @Test
    @Tag("e2e")
    void updatesAddonsFromFlagsAndPreservesAdminEdits() {
        runWithServer(
                client -> {
                    client.resource(KUBELET_NODE_MANIFEST.replace(
                                    "name: kubelet", "name: agent, annotations: {davit.io/volume-directory: /data}"))
                            .create();
                    client.resource(KUBELET_NODE_MANIFEST).create();
                    eventually(() -> assertThat(dnsImage(client)).startsWith("registry.k8s.io/coredns/coredns:v"));
                    client.configMaps()
                            .inNamespace("kube-system")
                            .withName("coredns")
                            .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"data\": {\"Corefile\": \"mine\"}}");
                    assertThat(client.apps()
                                    .daemonSets()
                                    .inAnyNamespace()
                                    .list()
                                    .getItems())
                            .isEmpty();
                },
                "--runtime=none",
                "--addons=coredns",
                POD_CIDR_FLAG);

        runWithServer(
                client -> {
                    eventually(() -> assertThat(dnsImage(client)).startsWith("registry.example.com/k8s/coredns:v"));
                    eventually(() -> assertThat(
                                    systemConfigMapData(client, "kube-proxy").get("kubeconfig.conf"))
                            .contains("server: https://api.example.com:443"));
                    assertThat(systemConfigMapData(client, "coredns")).containsEntry("Corefile", "mine");
                    assertThat(client.nodes()
                                    .withLabel("davit.io/addons")
                                    .list()
                                    .getItems())
                            .extracting(node -> node.getMetadata().getName())
                            .containsExactly("kubelet");
                },
                "--runtime=none",
                "--image-repository=registry.example.com/k8s",
                "--control-plane-endpoint=api.example.com:443");
    }

    @Test
    @Tag("e2e")
    void skipsExternallyManagedAddon() {
        runWithServer(
                client -> {
                    client.resource(
                                    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kube-proxy, namespace: kube-system}")
                            .create();
                },
                "--nodes=0");

        runWithServer(
                client -> {
                    client.resource(KUBELET_NODE_MANIFEST).create();
                    eventually(() -> assertThat(clusterIp(client, "kube-system", "kube-dns"))
                            .endsWith(".10"));
                    assertThat(systemConfigMapData(client, "kube-proxy")).isEmpty();
                    assertThat(client.apps()
                                    .daemonSets()
                                    .inAnyNamespace()
                                    .list()
                                    .getItems())
                            .isEmpty();
                },
                "--runtime=none",
                POD_CIDR_FLAG);
    }

    private void runWithServer(Consumer<KubernetesClient> test, String... flags) {
        UpCommand up = new UpCommand();
        Stream<String> common = Stream.of(
                "--port=0", "--controllers=", "--backup-dir=none", "--load-balancer-range=none", "--data=" + data);
        var _ = new CommandLine(up)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs(Stream.concat(common, Stream.of(flags)).toArray(String[]::new));
        try (RunningServer server = up.start().server();
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(Config.fromKubeconfig(server.kubeconfig().toFile()))
                        .build()) {
            assertThat(server.awaitReady()).isEmpty();
            assertThat(server.server().options().serving().certificate().toString())
                    .contains("IPAddress: " + clusterIp(client, "default", "kubernetes"));
            test.accept(client);
        }
    }

    private static void eventually(Runnable assertion) {
        Await.atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(assertion::run);
    }

    private static String clusterIp(KubernetesClient client, String namespace, String name) {
        return client.services()
                .inNamespace(namespace)
                .withName(name)
                .require()
                .getSpec()
                .getClusterIP();
    }

    private static Map<String, String> systemConfigMapData(KubernetesClient client, String name) {
        return client.configMaps()
                .inNamespace("kube-system")
                .withName(name)
                .require()
                .getData();
    }

    private static String dnsImage(KubernetesClient client) {
        return client.apps()
                .deployments()
                .inNamespace("kube-system")
                .withName("coredns")
                .require()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getImage();
    }
}
