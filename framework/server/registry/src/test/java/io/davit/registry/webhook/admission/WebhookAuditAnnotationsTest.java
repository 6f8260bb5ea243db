package io.davit.registry.webhook.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.registry.Registry;
import io.davit.registry.request.Caller;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.webhook.WebhookCallException;
import io.davit.registry.webhook.WebhookEndpoint;
import io.davit.registry.write.FieldValidation;
import io.davit.registry.write.WriteOptions;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class WebhookAuditAnnotationsTest {

    private static final String JSON_PATCH = "[{\"op\":\"add\",\"path\":\"/data\",\"value\":{\"a\":\"b\"}}]";

    private final Map<String, String> auditAnnotations = new TreeMap<>();

    @Test
    void recordsMutationPatchAndFailedOpenAnnotations() {
        try (Store store = MemoryStore.create();
                Registry registry = Registry.open(
                        store, (catalog, plugin) -> WebhookAuditAnnotationsTest::respond, Clock.systemUTC())) {
            create(
                    registry,
                    "admissionregistration.k8s.io/v1/mutatingwebhookconfigurations",
                    "",
                    "metadata: {name: hooks}\nwebhooks:\n" + webhookYaml("changes") + webhookYaml("fails"));
            auditAnnotations.clear();
            create(registry, "v1/configmaps", "default", "metadata: {name: x}");
        }

        assertThat(auditAnnotations)
                .containsEntry(
                        "mutation.webhook.admission.k8s.io/round_0_index_0",
                        "{\"configuration\":\"hooks\",\"webhook\":\"changes.example.com\",\"mutated\":true}")
                .containsEntry(
                        "patch.webhook.admission.k8s.io/round_0_index_0",
                        "{\"configuration\":\"hooks\",\"webhook\":\"changes.example.com\",\"patch\":" + JSON_PATCH
                                + ",\"patchType\":\"JSONPatch\"}")
                .containsEntry(
                        "mutation.webhook.admission.k8s.io/round_0_index_1",
                        "{\"configuration\":\"hooks\",\"webhook\":\"fails.example.com\",\"mutated\":false}")
                .containsEntry("failed-open.mutation.webhook.admission.k8s.io/round_0_index_1", "fails.example.com");
    }

    private static String webhookYaml(String name) {
        return """
                - name: %1$s.example.com
                  clientConfig: {url: 'https://%1$s.example.com'}
                  rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
                  admissionReviewVersions: [v1]
                  sideEffects: None
                  failurePolicy: Ignore
                """.formatted(name);
    }

    private static ObjectNode respond(WebhookEndpoint endpoint, ObjectNode review, Duration timeout) {
        if (endpoint.url().contains("fails")) {
            throw new WebhookCallException("it is away");
        }
        ObjectNode response =
                Json.object().put("apiVersion", "admission.k8s.io/v1").put("kind", "AdmissionReview");
        response.putObject("response")
                .put("uid", review.path("request").path("uid").asString(""))
                .put("allowed", true)
                .put("patchType", "JSONPatch")
                .put("patch", Base64.getEncoder().encodeToString(JSON_PATCH.getBytes(StandardCharsets.UTF_8)));
        return response;
    }

    private void create(Registry registry, String resource, String namespace, String yaml) {
        String[] parts = resource.split("/", -1);
        GroupVersionResource name = parts.length == 3
                ? new GroupVersionResource(parts[0], parts[1], parts[2])
                : new GroupVersionResource("", parts[0], parts[1]);
        ResourceTarget target =
                ResourceTarget.of(Objects.requireNonNull(registry.catalog().find(name)), namespace, "");
        WriteOptions options = new WriteOptions(
                false,
                FieldValidation.STRICT,
                "",
                Caller.of("jane", "system:masters"),
                Json.object(),
                warning -> {},
                auditAnnotations::put);
        registry.writer().create(target, new Body(yaml.getBytes(StandardCharsets.UTF_8), Body.Format.YAML), options);
    }
}
