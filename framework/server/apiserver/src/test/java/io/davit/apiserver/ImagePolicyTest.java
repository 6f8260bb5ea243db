package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.davit.apiserver.images.ImagePolicyWebhookClient;
import io.davit.model.json.Json;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;

/** Tests the image policy webhook, with a backend that fails for images named {@code broken}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ImagePolicyTest {

    private final List<JsonNode> receivedSpecs = new CopyOnWriteArrayList<>();
    private TlsServer imagePolicyWebhook;
    private TestApiServer server;

    @BeforeAll
    void start() throws IOException {
        imagePolicyWebhook = new TlsServer(this::handleImageReview);
        Duration minute = Duration.ofMinutes(1);
        server = TestApiServer.start(options -> options.withAdmissionPlugins(List.of("ImagePolicyWebhook"), List.of())
                .withImagePolicy(new ImagePolicyWebhookClient(
                        new ImagePolicyWebhookClient.Settings(imagePolicyWebhook.webhookTarget(), minute, minute, true),
                        Clock.systemUTC())));
    }

    @AfterAll
    void stop() {
        server.close();
        imagePolicyWebhook.close();
    }

    private void handleImageReview(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode spec = Json.parse(exchange.getRequestBody().readAllBytes()).path("spec");
            receivedSpecs.add(spec);
            String images = spec.path("containers").toString();
            if (images.contains("broken")) {
                exchange.sendResponseHeaders(500, -1);
                return;
            }
            byte[] response = Json.bytes(Json.parse(
                    images.contains("old")
                            ? "{\"status\": {\"allowed\": false, \"reason\": \"it is too old\"}}"
                            : "{\"status\": {\"allowed\": true}}"));
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
        }
    }

    @Test
    void admitsImagesThatTheWebhookAllows() throws Exception {
        assertThat(createPod("good", "shop:2").statusCode()).isEqualTo(201);
        int before = receivedSpecs.size();
        assertThat(createPod("again", "shop:2").statusCode()).isEqualTo(201);
        assertThat(receivedSpecs).as("its answer is remembered").hasSize(before);
        assertThat(Json.text(receivedSpecs.getLast())).isEqualTo(Json.text(Json.parse("""
                {"containers": [{"image": "shop:2"}, {"image": "first:1"}],
                 "annotations": {"shop.image-policy.k8s.io/ticket": "7"}, "namespace": "default"}
                """)));
    }

    @Test
    void rejectsDeniedImageWithWebhookReason() throws Exception {
        HttpResponse<String> rejected = createPod("aged", "shop:old");

        assertThat(rejected.statusCode()).isEqualTo(403);
        assertThat(rejected.body())
                .contains("pods \\\"aged\\\" is forbidden: image policy webhook backend denied one or more images:"
                        + " it is too old");
    }

    @Test
    void appliesDefaultAllowWhenTheWebhookFails() throws Exception {
        assertThat(createPod("hopeful", "broken:1").statusCode()).isEqualTo(201);
    }

    private HttpResponse<String> createPod(String name, String image) throws Exception {
        return server.send(
                "POST", "/api/v1/namespaces/default/pods", """
                {"metadata": {"name": "%s", "annotations": {"shop.image-policy.k8s.io/ticket": "7", "other": "x"}},
                 "spec": {"containers": [{"name": "c", "image": "%s"}], "initContainers": [{"name": "i", "image": "first:1"}]}}
                """.formatted(name, image), TestApiServer.ADMIN_TOKEN);
    }
}
