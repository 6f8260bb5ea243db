package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.node.ObjectNode;

/** Validating and mutating webhooks over HTTPS. Each ConfigMap's data selects their behavior. */
@ExtendWith(DavitExtension.class)
@Timeout(60)
class AdmissionWebhookTest {

    private final KubernetesClient client;
    private final List<ObjectNode> admissionRequests = Collections.synchronizedList(new ArrayList<>());
    private final CompletableFuture<Boolean> testFinished = new CompletableFuture<>();
    private final WebhookServer webhookServer = new WebhookServer(List.of("127.0.0.1"), this::handleAdmissionRequest);
    private final List<HasMetadata> configurations = new ArrayList<>();

    AdmissionWebhookTest(RunningDavit davit) {
        // Disables retries, because the failures are permanent.
        this.client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(davit.config("admin"))
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build();
    }

    @AfterEach
    void tearDown() {
        testFinished.complete(true);
        configurations.forEach(each -> client.resource(each).delete());
        webhookServer.close();
        client.close();
    }

    @Test
    void appliesValidatingWebhookDecision() {
        registerValidating("");

        assertThat(createConfigMap("fine", Map.of()).getMetadata().getUid()).isNotEmpty();
        assertThatExceptionOfType(KubernetesClientException.class)
                .isThrownBy(() -> createConfigMap("wrong", Map.of("deny", "not today")))
                .satisfies(rejection -> {
                    assertThat(rejection.getStatus().getMessage())
                            .isEqualTo("admission webhook \"judge.example.com\" denied the request: not today");
                    assertThat(rejection.getCode()).isEqualTo(403);
                });
        assertThat(admissionRequests).first().satisfies(request -> {
            assertThat(request.path("operation").asString()).isEqualTo("CREATE");
            assertThat(request.path("kind").path("kind").asString()).isEqualTo("ConfigMap");
            assertThat(request.path("userInfo").path("username").asString()).isEqualTo("admin");
            assertThat(request.path("object").path("metadata").path("name").asString())
                    .isEqualTo("fine");
            assertThat(request.path("oldObject").isNull()).isTrue();
        });
    }

    @Test
    void reinvokesMutatingWebhookAfterLaterMutation() {
        registerMutating("first", "IfNeeded");
        registerMutating("second", "Never");

        ConfigMap created = createConfigMap("counted", Map.of("count", "0"));

        assertThat(created.getData()).as("first, second, and first again").containsEntry("count", "3");
        assertThat(admissionRequests).hasSize(3);
    }

    @Test
    void callsWebhookOnDryRunWithoutStoringObject() {
        registerValidating("");

        client.configMaps().resource(configMap("dry", Map.of())).dryRun().create();

        assertThat(admissionRequests)
                .singleElement()
                .satisfies(request ->
                        assertThat(request.path("dryRun").asBoolean()).isTrue());
        assertThat(client.configMaps().withName("dry").get()).isNull();
    }

    @Test
    void failsRequestWhenWebhookTimesOut() {
        registerValidating("\"timeoutSeconds\":1,");

        assertThatExceptionOfType(KubernetesClientException.class)
                .isThrownBy(() -> createConfigMap("slow", Map.of("hang", "true")))
                .withMessageContaining("failed calling webhook \"judge.example.com\": failed to call webhook: Post \"")
                .withMessageContaining("context deadline exceeded");
    }

    @Test
    void failsOpenWithTheIgnorePolicy() {
        webhookServer.close();
        registerValidating("\"failurePolicy\":\"Ignore\",");

        assertThat(createConfigMap("unasked", Map.of("deny", "never heard"))
                        .getMetadata()
                        .getUid())
                .isNotEmpty();
    }

    @Test
    void rejectsWebhookCertificateNotSignedByCaBundle() {
        Keyring others = Keyring.inMemory(HostNames.of(List.of("127.0.0.1")), Clock.systemUTC());
        createConfiguration("Validating", "judge", WebhookServer.caBundle(others), "");

        assertThatExceptionOfType(KubernetesClientException.class)
                .isThrownBy(() -> createConfigMap("distrusted", Map.of()))
                .withMessageContaining("certificate signed by unknown authority");
    }

    @Test
    void skipsWebhookWhenDeletingWebhookConfiguration() {
        webhookServer.close();
        HasMetadata everything = createConfiguration("Validating", "judge", webhookServer.caBundle(), "");
        assertThatExceptionOfType(KubernetesClientException.class)
                .isThrownBy(() -> createConfigMap("refused", Map.of()));

        client.resource(everything).delete();

        assertThat(createConfigMap("taken", Map.of()).getMetadata().getUid()).isNotEmpty();
    }

    private void registerValidating(String extraFields) {
        createConfiguration("Validating", "judge", webhookServer.caBundle(), extraFields);
    }

    private void registerMutating(String name, String reinvocation) {
        createConfiguration(
                "Mutating", name, webhookServer.caBundle(), "\"reinvocationPolicy\":\"" + reinvocation + "\",");
    }

    private HasMetadata createConfiguration(String kind, String name, String bundle, String extraFields) {
        HasMetadata created = client.resource("""
                {"apiVersion":"admissionregistration.k8s.io/v1","kind":"%sWebhookConfiguration","metadata":{"name":"%s"},
                 "webhooks":[{"name":"%s.example.com","admissionReviewVersions":["v1"],"sideEffects":"None",%s
                  "clientConfig":{"url":"%s","caBundle":"%s"},
                  "rules":[{"apiGroups":["*"],"apiVersions":["*"],"operations":["CREATE","DELETE"],
                   "resources":["configmaps","validatingwebhookconfigurations"]}]}]}""".formatted(kind, name, name, extraFields, webhookServer.url(), bundle))
                .create();
        configurations.add(created);
        return created;
    }

    private ConfigMap createConfigMap(String name, Map<String, String> data) {
        return client.resource(configMap(name, data)).create();
    }

    private static ConfigMap configMap(String name, Map<String, String> data) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .endMetadata()
                .withData(data)
                .build();
    }

    private ObjectNode handleAdmissionRequest(ObjectNode request) {
        admissionRequests.add(request);
        var data = request.path("object").path("data");
        if (data.has("hang")) {
            testFinished.join();
        }
        ObjectNode response = Json.object().put("allowed", !data.has("deny"));
        if (data.has("deny")) {
            response.putObject("status")
                    .put("message", data.path("deny").asString())
                    .put("code", 403);
        }
        if (data.has("count")) {
            String patch = "[{\"op\":\"replace\",\"path\":\"/data/count\",\"value\":\"%d\"}]"
                    .formatted(data.path("count").asInt() + 1);
            response.put("patchType", "JSONPatch")
                    .put("patch", Base64.getEncoder().encodeToString(patch.getBytes(StandardCharsets.UTF_8)));
        }
        return response;
    }
}
