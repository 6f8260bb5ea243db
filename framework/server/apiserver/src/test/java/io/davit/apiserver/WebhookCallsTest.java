package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.davit.apiserver.webhook.HttpWebhooks;
import io.davit.apiserver.webhook.WebhookUsers;
import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.resource.Catalog;
import io.davit.registry.webhook.WebhookCallException;
import io.davit.registry.webhook.WebhookEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class WebhookCallsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int CALLS = 20;

    private final Keyring ofClients = Keyring.inMemory(HostNames.of(List.of("localhost")), Clock.systemUTC());
    private final List<Integer> ports = new CopyOnWriteArrayList<>();
    private final List<String> shown = new CopyOnWriteArrayList<>();

    @Test
    void showWhoTheServerIsAndShareAConnection() throws IOException {
        WebhookUsers users = new WebhookUsers(
                Map.of("*", new WebhookUsers.User(ofClients.client("davit", List.of()), "Bearer secret")));
        try (TlsServer webhook = new TlsServer("127.0.0.1", List.of(ofClients.authority()), this::answer);
                HttpWebhooks webhooks = new HttpWebhooks(Map.of("ValidatingAdmissionWebhook", users))) {
            WebhookEndpoint endpoint = endpoint(webhook);

            for (int call = 0; call < CALLS; call++) {
                assertThat(webhooks.client(new Catalog(), "ValidatingAdmissionWebhook")
                                .call(endpoint, Json.object().put("a", "question"), PATIENCE))
                        .hasToString("{\"a\":\"question\"}");
            }

            assertThat(shown).containsOnly("Bearer secret");
            assertThat(ports.stream().distinct()).hasSize(1);
            assertThatExceptionOfType(WebhookCallException.class)
                    .as("other calls are nobody's")
                    .isThrownBy(() -> webhooks.client(new Catalog(), "").call(endpoint, Json.object(), PATIENCE));
        }
    }

    @Test
    void goOnWhenAKeptConnectionWasClosed() throws IOException {
        HttpHandler onlyOnce = exchange -> {
            if (ports.contains(exchange.getRemoteAddress().getPort())) {
                exchange.close();
            } else {
                answer(exchange);
            }
        };
        try (TlsServer webhook = new TlsServer("127.0.0.1", List.of(), onlyOnce);
                HttpWebhooks webhooks = new HttpWebhooks(Map.of())) {
            for (int call = 0; call < 3; call++) {
                assertThat(webhooks.client(new Catalog(), "").call(endpoint(webhook), Json.object(), PATIENCE))
                        .hasToString("{}");
            }
        }
    }

    @Test
    void endInTimeWithoutAHandshake() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertTimesOut(new WebhookEndpoint("https://127.0.0.1:" + silent.getLocalPort(), null, ""));
        }
    }

    @Test
    void endInTimeWithHalfAnAnswer() throws IOException {
        HttpHandler half = exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        };
        try (TlsServer webhook = new TlsServer("127.0.0.1", List.of(), half)) {
            assertTimesOut(endpoint(webhook));
        }
    }

    private static void assertTimesOut(WebhookEndpoint endpoint) {
        try (HttpWebhooks webhooks = new HttpWebhooks(Map.of())) {
            assertThatExceptionOfType(WebhookCallException.class)
                    .isThrownBy(() ->
                            webhooks.client(new Catalog(), "").call(endpoint, Json.object(), Duration.ofSeconds(1)))
                    .withMessageContaining("context deadline exceeded");
        }
    }

    private static WebhookEndpoint endpoint(TlsServer webhook) {
        byte[] trusted = webhook.authorityPem().getBytes(StandardCharsets.US_ASCII);
        return new WebhookEndpoint(webhook.url(), null, Base64.getEncoder().encodeToString(trusted));
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] question = exchange.getRequestBody().readAllBytes();
            ports.add(exchange.getRemoteAddress().getPort());
            shown.add(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(200, question.length);
            exchange.getResponseBody().write(question);
        }
    }
}
