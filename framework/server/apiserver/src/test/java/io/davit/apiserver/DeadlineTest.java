package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.davit.model.json.Json;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Requests that exceed their own timeout, or the server's timeout of one second. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeadlineTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";
    private static final String TIMEOUT_MESSAGE =
            "\"message\":\"Timeout: request did not complete within requested timeout - context deadline exceeded\",\"reason\":\"Timeout\"";

    private final CountDownLatch testFinished = new CountDownLatch(1);
    private TlsServer webhook;
    private TestApiServer server;

    @BeforeAll
    void start() throws Exception {
        webhook = new TlsServer(this::respondLate);
        server = TestApiServer.start(options -> options.withRequestTimeout(Duration.ofSeconds(1)));
        ObjectNode configuration = (ObjectNode) Json.parse("""
                {"metadata": {"name": "slow"}, "webhooks": [{"name": "slow.davit.io", "sideEffects": "None",
                 "admissionReviewVersions": ["v1"], "failurePolicy": "Ignore", "timeoutSeconds": 30,
                 "objectSelector": {"matchLabels": {"slow": "yes"}},
                 "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["*"], "resources": ["configmaps"]}]}]}
                """);
        ((ObjectNode) configuration.path("webhooks").path(0))
                .putObject("clientConfig")
                .put("url", webhook.url())
                .put(
                        "caBundle",
                        Base64.getEncoder().encodeToString(webhook.caPem().getBytes(StandardCharsets.US_ASCII)));
        HttpResponse<String> created = server.send(
                "POST",
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                Json.text(configuration),
                TestApiServer.ADMIN_TOKEN);
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
    }

    @AfterAll
    void stop() {
        testFinished.countDown();
        server.close();
        webhook.close();
    }

    private void respondLate(HttpExchange exchange) throws IOException {
        try (exchange) {
            testFinished.await(20, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"?timeout=200ms", "?timeout=0s", "?timeout=1h", ""})
    @Tag("slow")
    void returns504WithoutPersistingWhenWebhookExceedsDeadline(String timeout) throws Exception {
        HttpResponse<String> late = server.send(
                "POST",
                CONFIG_MAPS_PATH + timeout,
                "{\"metadata\":{\"name\":\"late\",\"labels\":{\"slow\":\"yes\"}}}",
                TestApiServer.ADMIN_TOKEN);

        assertThat(late.statusCode()).isEqualTo(504);
        assertThat(late.body()).contains(TIMEOUT_MESSAGE);
        assertThat(server.send("GET", CONFIG_MAPS_PATH + "/late", "", TestApiServer.ADMIN_TOKEN)
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void rejectsAnInvalidTimeout() throws Exception {
        HttpResponse<String> rejected =
                server.send("GET", CONFIG_MAPS_PATH + "?timeout=soon", "", TestApiServer.ADMIN_TOKEN);

        assertThat(rejected.statusCode()).isEqualTo(400);
        assertThat(rejected.body())
                .contains("invalid timeout specified in the request URL - time: invalid duration \\\"soon\\\"");
        assertThat(server.send(
                                "GET",
                                CONFIG_MAPS_PATH + "?watch=1&timeoutSeconds=1&timeout=soon",
                                "",
                                TestApiServer.ADMIN_TOKEN)
                        .statusCode())
                .as("a watch lasts as long as its client wants")
                .isEqualTo(200);
    }

    @Test
    void timesOutOnAStalledBody() throws Exception {
        try (SSLSocket socket =
                (SSLSocket) server.sslContext().getSocketFactory().createSocket("127.0.0.1", server.port())) {
            socket.setSoTimeout(20_000);
            String head = "POST " + CONFIG_MAPS_PATH + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer "
                    + TestApiServer.ADMIN_TOKEN + "\r\nContent-Type: application/json\r\nContent-Length: 100\r\n\r\n{";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));

            byte[] response = socket.getInputStream().readNBytes(12);

            assertThat(new String(response, StandardCharsets.US_ASCII)).isEqualTo("HTTP/1.1 504");
        }
    }
}
