package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.davit.apiserver.webhook.HttpWebhookClientFactory;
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
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class WebhookCallsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int CALL_COUNT = 20;

    private final Keyring clientKeyring = Keyring.inMemory(HostNames.of(List.of("localhost")), Clock.systemUTC());
    private final List<Integer> clientPorts = new CopyOnWriteArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> authorizationHeaders = new CopyOnWriteArrayList<>();

    @Test
    void presentsCredentialsAndReusesTheConnection() throws IOException {
        WebhookUsers users = new WebhookUsers(
                Map.of("*", new WebhookUsers.User(clientKeyring.client("davit", List.of()), "Bearer secret")));
        try (TlsServer webhook = new TlsServer("127.0.0.1", List.of(clientKeyring.authority()), this::handleReview);
                HttpWebhookClientFactory webhooks =
                        new HttpWebhookClientFactory(Map.of("ValidatingAdmissionWebhook", users))) {
            WebhookEndpoint endpoint = endpointOf(webhook);

            for (int call = 0; call < CALL_COUNT; call++) {
                assertThat(webhooks.createClient(new Catalog(), "ValidatingAdmissionWebhook")
                                .call(endpoint, Json.object().put("a", "question"), TIMEOUT))
                        .hasToString("{\"a\":\"question\"}");
            }

            assertThat(authorizationHeaders).containsOnly("Bearer secret");
            assertThat(clientPorts.stream().distinct()).hasSize(1);
            assertThatExceptionOfType(WebhookCallException.class)
                    .as("other calls are nobody's")
                    .isThrownBy(() -> webhooks.createClient(new Catalog(), "").call(endpoint, Json.object(), TIMEOUT));
        }
    }

    @Test
    void reconnectsWhenAPooledConnectionIsClosed() throws IOException {
        HttpHandler onlyOnce = exchange -> {
            if (clientPorts.contains(exchange.getRemoteAddress().getPort())) {
                exchange.close();
            } else {
                handleReview(exchange);
            }
        };
        try (TlsServer webhook = new TlsServer("127.0.0.1", List.of(), onlyOnce);
                HttpWebhookClientFactory webhooks = new HttpWebhookClientFactory(Map.of())) {
            for (int call = 0; call < 3; call++) {
                assertThat(webhooks.createClient(new Catalog(), "").call(endpointOf(webhook), Json.object(), TIMEOUT))
                        .hasToString("{}");
            }
        }
    }

    @Test
    void timesOutWhenTlsHandshakeStalls() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertTimesOut(new WebhookEndpoint("https://127.0.0.1:" + silent.getLocalPort(), null, ""));
        }
    }

    @Test
    void timesOutOnAPartialResponse() throws IOException {
        HttpHandler half = exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        };
        try (TlsServer webhook = new TlsServer("127.0.0.1", List.of(), half)) {
            assertTimesOut(endpointOf(webhook));
        }
    }

    /** The expected requests are those of kube-apiserver 1.34, which also follows the redirect to plain HTTP. */
    @Test
    void normalizesPathsFollowsRedirectsAndRetries() throws IOException {
        try (TlsServer webhook = new TlsServer("127.0.0.1", List.of(), this::respondByPath);
                HttpWebhookClientFactory webhooks = new HttpWebhookClientFactory(Map.of())) {
            Function<String, List<String>> call = path -> {
                requests.clear();
                try {
                    webhooks.createClient(new Catalog(), "")
                            .call(
                                    new WebhookEndpoint(
                                            webhook.url() + path,
                                            null,
                                            endpointOf(webhook).caBundle()),
                                    Json.object(),
                                    TIMEOUT);
                } catch (WebhookCallException e) {
                    requests.add(e.message());
                }
                return requests;
            };

            Map.of("", "/", "//v", "/v", "/v/", "/v", "/../a//b/./c/../d", "/a/b/d", "/%7Ea%2Fb%20c", "/~a/b%20c")
                    .forEach((path, sent) ->
                            assertThat(call.apply(path)).containsExactly("POST " + sent + "?timeout=20s {}"));
            assertThat(call.apply("/temporary")).hasSize(2).endsWith("POST /v/?a=b {}");
            assertThat(call.apply("/moved")).hasSize(3).endsWith("GET /temporary ", "GET /v/?a=b ");
            assertThat(call.apply("/loop")).hasSize(11).last().asString().endsWith("stopped after 10 redirects");
            assertThat(call.apply("/plain")).hasSize(2).last().asString().endsWith("is not to an HTTPS URL");
            assertThat(call.apply("/busy")).hasSize(12).last().asString().contains("too many requests");
            assertThat(call.apply("/down")).hasSize(2).last().asString().contains("currently unable");
        }
    }

    private void respondByPath(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            switch (exchange.getRequestURI().getPath()) {
                case "/temporary" -> respond(exchange, 307, "Location", "v/?a=b");
                case "/moved" -> respond(exchange, 301, "Location", "/temporary");
                case "/loop" -> respond(exchange, 308, "Location", "/loop");
                case "/plain" ->
                    respond(
                            exchange,
                            307,
                            "Location",
                            "http://127.0.0.1:" + exchange.getLocalAddress().getPort());
                case "/busy" -> respond(exchange, 429, "Retry-After", "0");
                case "/down" -> respond(exchange, 503, "Retry-After", "60");
                default -> respond(exchange, 200, "Content-Type", "application/json");
            }
        }
    }

    private static void respond(HttpExchange exchange, int code, String header, String value) throws IOException {
        exchange.getResponseHeaders().set(header, value);
        exchange.sendResponseHeaders(code, 2);
        exchange.getResponseBody().write(Json.bytes(Json.object()));
    }

    private static void assertTimesOut(WebhookEndpoint endpoint) {
        try (HttpWebhookClientFactory webhooks = new HttpWebhookClientFactory(Map.of())) {
            assertThatExceptionOfType(WebhookCallException.class)
                    .isThrownBy(() -> webhooks.createClient(new Catalog(), "")
                            .call(endpoint, Json.object(), Duration.ofSeconds(1)))
                    .withMessageContaining("context deadline exceeded");
        }
    }

    private static WebhookEndpoint endpointOf(TlsServer webhook) {
        byte[] trusted = webhook.caPem().getBytes(StandardCharsets.US_ASCII);
        return new WebhookEndpoint(webhook.url(), null, Base64.getEncoder().encodeToString(trusted));
    }

    private void handleReview(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] request = exchange.getRequestBody().readAllBytes();
            clientPorts.add(exchange.getRemoteAddress().getPort());
            authorizationHeaders.add(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(200, request.length);
            exchange.getResponseBody().write(request);
        }
    }
}
