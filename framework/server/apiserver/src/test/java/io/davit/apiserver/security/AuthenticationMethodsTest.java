package io.davit.apiserver.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.TlsServer;
import io.davit.apiserver.aggregation.TrustedProxies;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** One server with every authentication method except external JWT issuers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AuthenticationMethodsTest {

    private static final String SELF_SUBJECT_REVIEWS_PATH = "/apis/authentication.k8s.io/v1/selfsubjectreviews";
    private static final String UNAUTHORIZED_STATUS = "401";

    private final Keyring keyring = newKeyring();
    private final Keyring proxyKeyring = newKeyring();
    private final MemoryStore store = MemoryStore.create();
    private final AtomicInteger webhookRequestCount = new AtomicInteger();
    private TlsServer webhook;
    private DavitServer server;

    @BeforeAll
    void start() throws IOException {
        webhook = new TlsServer(this::handleTokenReview);
        WebhookTokenAuthenticator tokens = new WebhookTokenAuthenticator(webhook.webhookTarget(), "v1");
        Duration minute = Duration.ofMinutes(1);
        server = DavitServer.start(DavitServerOptions.of(store, keyring)
                .withTokens(List.of(new StaticToken("root", Caller.of("root", "system:masters"))))
                .withBootstrapTokens()
                .withProxies(new TrustedProxies(
                        List.of(proxyKeyring.authority()),
                        List.of(Keyring.ADMINISTRATOR),
                        List.of("X-Remote-User"),
                        List.of("X-Remote-Uid"),
                        List.of("X-Remote-Group"),
                        List.of("X-Remote-Extra-")))
                .withAuthenticators(List.of(new CachingTokenAuthenticator(tokens, minute, minute, Clock.systemUTC())))
                .withAnonymousPaths("/livez"::equals));
    }

    @AfterAll
    void stop() {
        server.close();
        webhook.close();
        store.close();
    }

    /** Authenticates tokens that start with {@code badge}. */
    private void handleTokenReview(HttpExchange exchange) throws IOException {
        try (exchange) {
            webhookRequestCount.incrementAndGet();
            JsonNode review = Json.parse(exchange.getRequestBody().readAllBytes());
            boolean valid = review.path("spec").path("token").asString("").startsWith("badge");
            byte[] response = Json.bytes(Json.parse(
                    valid
                            ? "{\"status\":{\"authenticated\":true,\"user\":{\"username\":\"wendy\",\"groups\":[\"staff\"]}}}"
                            : "{\"status\":{\"authenticated\":false}}"));
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
        }
    }

    @Test
    void authenticatesByWebhookAndCachesTheResult() throws Exception {
        int before = webhookRequestCount.get();
        assertThat(whoAmI(null, "Authorization", "Bearer badge-1")).isEqualTo("wendy [staff, system:authenticated]");
        assertThat(whoAmI(null, "Authorization", "Bearer badge-1")).startsWith("wendy");
        assertThat(whoAmI(null, "Authorization", "Bearer forged")).isEqualTo(UNAUTHORIZED_STATUS);
        assertThat(whoAmI(null, "Authorization", "Bearer forged")).isEqualTo(UNAUTHORIZED_STATUS);
        assertThat(webhookRequestCount.get() - before).isEqualTo(2);
    }

    @Test
    void authenticatesByFrontProxyHeaders() throws Exception {
        Credential proxy = proxyKeyring.administrator();
        assertThat(whoAmI(proxy, "X-Remote-User", "pia", "X-Remote-Group", "a", "X-Remote-Group", "b"))
                .isEqualTo("pia [a, b, system:authenticated]");
        assertThat(whoAmI(proxy))
                .as("its own name and groups mean nothing here")
                .isEqualTo(UNAUTHORIZED_STATUS);
    }

    @Test
    void ignoresProxyHeadersFromUntrustedClients() throws Exception {
        assertThat(whoAmI(keyring.administrator(), "X-Remote-User", "pia")).startsWith(Keyring.ADMINISTRATOR);
        assertThat(whoAmI(null, "X-Remote-User", "pia")).isEqualTo(UNAUTHORIZED_STATUS);
        assertThat(whoAmI(null, "X-Remote-User", "pia", "Authorization", "Bearer badge"))
                .startsWith("wendy");
    }

    @Test
    void limitsAnonymousRequestsToAllowedPaths() throws Exception {
        assertThat(send(null, HttpRequest.newBuilder(server.url().resolve("/livez")))
                        .statusCode())
                .isEqualTo(200);
        assertThat(send(null, HttpRequest.newBuilder(server.url().resolve("/readyz")))
                        .statusCode())
                .isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "aaaaa1 | true  |                           | system:bootstrappers:w | system:bootstrap:aaaaa1 [system:bootstrappers, system:bootstrappers:w, system:authenticated]",
                "aaaaa2 | true  | 2999-01-01T00:00:00Z      |                        | system:bootstrap:aaaaa2 [system:bootstrappers, system:authenticated]",
                "aaaaa3 | false |                           |                        | 401",
                "aaaaa4 | true  | 2020-01-01T00:00:00+02:00 |                        | 401",
                "aaaaa5 | true  | tomorrow                  |                        | 401",
                "aaaaa6 | true  |                           | system:masters         | 401",
            })
    void authenticatesBootstrapTokens(
            String id, String usable, @Nullable String expiration, @Nullable String groups, String user)
            throws Exception {
        String secret = """
                {"apiVersion":"v1","kind":"Secret","metadata":{"name":"bootstrap-token-%1$s"},"type":"bootstrap.kubernetes.io/token",
                 "stringData":{"token-id":"%1$s","token-secret":"0123456789abcdef","usage-bootstrap-authentication":"%2$s",
                 "expiration":"%3$s","auth-extra-groups":"%4$s"}}
                """.formatted(id, usable, expiration == null ? "" : expiration, groups == null ? "" : groups);
        HttpRequest.Builder create = HttpRequest.newBuilder(
                        server.url().resolve("/api/v1/namespaces/kube-system/secrets"))
                .header("Authorization", "Bearer root")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(secret));
        HttpResponse<String> created = send(null, create);
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);

        assertThat(whoAmI(null, "Authorization", "Bearer " + id + ".0123456789abcdef"))
                .isEqualTo(user);
        assertThat(whoAmI(null, "Authorization", "Bearer " + id + ".0123456789abcdeF"))
                .isEqualTo(UNAUTHORIZED_STATUS);
        assertThat(whoAmI(null, "Authorization", "Bearer " + id + ".0123456789abcde0"))
                .isEqualTo(UNAUTHORIZED_STATUS);
    }

    /** Returns the user's name and groups, or the status code of the rejection. */
    private String whoAmI(@Nullable Credential credential, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.url().resolve(SELF_SUBJECT_REVIEWS_PATH))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(
                        "{\"apiVersion\":\"authentication.k8s.io/v1\",\"kind\":\"SelfSubjectReview\"}"));
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<String> response = send(credential, request);
        if (response.statusCode() != 201) {
            return String.valueOf(response.statusCode());
        }
        JsonNode user = Json.parse(response.body()).path("status").path("userInfo");
        List<String> groups =
                user.path("groups").valueStream().map(JsonNode::asString).toList();
        return user.path("username").asString() + " " + groups;
    }

    private HttpResponse<String> send(@Nullable Credential credential, HttpRequest.Builder request) throws Exception {
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(keyring.authority()), credential))
                .build()) {
            return client.send(request.build(), BodyHandlers.ofString());
        }
    }

    private static Keyring newKeyring() {
        return Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
    }
}
