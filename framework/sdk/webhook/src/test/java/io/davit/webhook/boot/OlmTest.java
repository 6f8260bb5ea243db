package io.davit.webhook.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.davit.generator.build.Generation;
import io.davit.operator.Check;
import io.davit.operator.Webhook;
import io.davit.pki.HostNames;
import io.davit.pki.ServerIdentity;
import io.davit.port.FreePort;
import io.davit.webhook.ApiServer;
import io.davit.webhook.Boat;
import io.davit.webhook.BoatV2;
import io.davit.webhook.BoatVersions;
import io.davit.webhook.Boats;
import io.davit.webhook.GeneratedInstallation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** The webhooks of an OLM bundle. The test does OLM's part: it grants the permissions, issues the certificate and registers the webhooks. */
@Timeout(120)
@Tag("slow")
class OlmTest {

    private static final YAMLMapper YAML_MAPPER = new YAMLMapper();

    @TempDir
    private Path directory;

    private final List<String> warnings = new ArrayList<>();

    @Webhook(name = "pods", failurePolicy = Webhook.FailurePolicy.Fail)
    static class Pods {
        @Check
        void all(Pod pod) {}
    }

    private Path generateBundle(Class<?>... classes) throws IOException {
        GeneratedInstallation.copyClasses(directory, classes);
        Generation.run(
                Map.of("classes", directory + "/classes", "bundle", directory + "/bundle", "name", "harbour"),
                warnings::add);
        return directory.resolve("bundle/manifests/harbour.clusterserviceversion.yaml");
    }

    @Test
    void conversionWebhookRequiresAllNamespacesInstallMode() throws IOException {
        JsonNode spec = YAML_MAPPER
                .readTree(generateBundle(Boats.class, BoatVersions.class).toFile())
                .get("spec");

        assertThat(spec.get("webhookdefinitions").findValuesAsText("type"))
                .containsExactly("MutatingAdmissionWebhook", "ValidatingAdmissionWebhook", "ConversionWebhook");
        assertThat(spec.get("webhookdefinitions").findValuesAsText("targetPort"))
                .containsExactly("9443", "9443", "9443");
        assertThat(spec.at("/webhookdefinitions/2/conversionCRDs/0").asText()).isEqualTo("boats.harbour.example.com");
        assertThat(spec.at("/customresourcedefinitions/owned").findValuesAsText("version"))
                .containsExactlyInAnyOrder("v1", "v2");
        assertThat(spec.get("installModes").findValuesAsText("supported"))
                .containsExactly("false", "false", "false", "true");
        assertThat(spec.get("install").toString())
                .contains("DAVIT_WEBHOOK_REGISTER")
                .doesNotContain("webhookconfigurations");
    }

    @Test
    void skipsBundleWhenWebhookWouldBlockOperatorPod() throws IOException {
        assertThat(generateBundle(Pods.class)).doesNotExist();
        assertThat(warnings).anyMatch(warning -> warning.contains("pods.pods.core rejects all pods while it is down"));
    }

    @Test
    void servesTheDeclaredWebhooksWithoutRegisteringThem() throws IOException {
        JsonNode spec =
                YAML_MAPPER.readTree(generateBundle(Boats.class).toFile()).get("spec");
        JsonNode declared = spec.at("/webhookdefinitions/1");
        Map<String, String> pem = ServerIdentity.create("olm", HostNames.of(List.of("127.0.0.1")), Clock.systemUTC())
                .toPem();
        for (String file : List.of("tls.crt", "tls.key")) {
            Files.writeString(directory.resolve(file), pem.get(file));
        }
        byte[] caPem = Objects.requireNonNull(pem.get("ca.crt")).getBytes(StandardCharsets.US_ASCII);
        int port = FreePort.next();
        try (ApiServer server = new ApiServer();
                ConfigurableApplicationContext ignored = startApplication(server, spec, port)) {
            KubernetesClient client = server.client();
            assertThat(client.admissionRegistration()
                            .v1()
                            .validatingWebhookConfigurations()
                            .list()
                            .getItems())
                    .isEmpty();
            ObjectNode webhook =
                    declared.<ObjectNode>deepCopy().retain("rules", "sideEffects", "admissionReviewVersions");
            webhook.set("name", declared.get("generateName"));
            webhook.putObject("clientConfig")
                    .put(
                            "url",
                            "https://127.0.0.1:" + port
                                    + declared.get("webhookPath").asText())
                    .put("caBundle", caPem);
            client.resource("""
                    {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
                     "metadata": {"name": "olm"}, "webhooks": [%s]}""".formatted(webhook)).create();
            server.createNamespaceIfAbsent("exempt");

            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThatThrownBy(() -> client.resource(invalidBoat("default"))
                                    .dryRun()
                                    .create())
                            .hasMessageContaining("no berth is longer than 100"));
            assertThat(client.resource(invalidBoat("exempt")).create()).isNotNull();
        }
    }

    private ConfigurableApplicationContext startApplication(ApiServer server, JsonNode spec, int port) {
        server.installCrds(Boat.class, BoatV2.class);
        grantPermissions(server.client(), spec.at("/install/spec"));
        return new SpringApplicationBuilder(ApplicationTest.Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "davit.webhook.register=false",
                        "davit.webhook.excluded-namespaces=exempt",
                        "davit.webhook.start-timeout=60s",
                        "davit.webhook.port=" + port,
                        "davit.webhook.certificates=file:" + directory)
                .initializers(context -> {
                    ((GenericApplicationContext) context)
                            .registerBean(Config.class, () -> server.configOfServiceAccount("default", "harbour"));
                    ((GenericApplicationContext) context).registerBean(Boats.class);
                })
                .run();
    }

    /** For an installation that watches all namespaces, OLM grants all permissions cluster-wide. */
    private static void grantPermissions(KubernetesClient client, JsonNode strategy) {
        ArrayNode rules = YAML_MAPPER.createArrayNode();
        strategy.findValues("rules").forEach(each -> each.forEach(rules::add));
        client.resource("""
                {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "olm"}, "rules": %s}
                """.formatted(rules)).create();
        client.resource("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: olm}
                roleRef: {kind: ClusterRole, name: olm}
                subjects: [{kind: ServiceAccount, namespace: default, name: harbour}]
                """).create();
    }

    private static Boat invalidBoat(String namespace) {
        Boat boat = new Boat();
        boat.getMetadata().setName("eve");
        boat.getMetadata().setNamespace(namespace);
        boat.setSpec(new Boat.Spec("Eve", 101, null, null));
        return boat;
    }
}
