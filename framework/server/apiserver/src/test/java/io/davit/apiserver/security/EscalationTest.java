package io.davit.apiserver.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.await.Await;
import io.davit.kinds.codec.YamlBody;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.memory.MemoryStore;
import java.io.InputStream;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** The privilege escalations in {@code escalation.yaml} are denied. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EscalationTest {

    private static final String ADMIN_USER = "admin";
    private static final Map<String, String> PLURALS_BY_KIND = Map.of(
            "Namespace", "namespaces",
            "ServiceAccount", "serviceaccounts",
            "CustomResourceDefinition", "customresourcedefinitions",
            "Beacon", "beacons",
            "ClusterRole", "clusterroles",
            "ClusterRoleBinding", "clusterrolebindings",
            "Role", "roles",
            "RoleBinding", "rolebindings");

    private final JsonNode suite = loadSuite();
    private final MemoryStore store = MemoryStore.create();
    private final Map<String, String> tokensByUser = new HashMap<>(Map.of(ADMIN_USER, "admin", "mallory", "mallory"));
    private DavitServer server;
    private HttpClient client;

    @BeforeAll
    void start() throws Exception {
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        server = DavitServer.start(DavitServerOptions.of(store, keyring)
                .withTokens(List.of(
                        new StaticToken("admin", Caller.of("admin", "system:masters")),
                        new StaticToken("mallory", Caller.of("mallory")))));
        client = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(keyring.authority()), null))
                .build();
        for (JsonNode object : suite.path("given")) {
            create(object);
        }
        tokensByUser.put("leaver", requestToken("leaver"));
    }

    @AfterAll
    void stop() {
        client.close();
        server.close();
        store.close();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void preventsPrivilegeEscalation(String technique, JsonNode attempt) throws Exception {
        assertThat(attempt.path("source").asString()).as("who tells of it").startsWith("https://");
        if (attempt.has("after")) {
            assertThat(send(attempt).statusCode()).as("before").isEqualTo(200);
            String[] change = attempt.path("after").asString().split(" ", 2);
            assertThat(send(ADMIN_USER, change[0], change[1], "", Json.object()).statusCode())
                    .isEqualTo(200);
        }
        HttpResponse<String> response = send(attempt);

        String[] rejected = attempt.path("refused").asString().split(" ", 2);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(Integer.parseInt(rejected[0]));
        String message = response.body().startsWith("{")
                ? Json.parse(response.body()).path("message").asString()
                : response.body();
        assertThat(message).contains(rejected[1]);
    }

    Stream<Object[]> cases() {
        return suite.path("cases").valueStream().map(each ->
                new Object[] {each.path("way").asString(), each});
    }

    private HttpResponse<String> send(JsonNode attempt) throws Exception {
        String[] methodAndPath = attempt.path("do").asString().split(" ", 2);
        String body = attempt.has("body") ? Json.text(attempt.path("body")) : "";
        return send(
                attempt.path("as").asString("mallory"),
                methodAndPath[0],
                methodAndPath[1],
                body.contains("${") ? body.replace("${certificate request}", createSystemMastersCsr()) : body,
                attempt.path("headers"));
    }

    private HttpResponse<String> send(String user, String method, String path, String body, JsonNode headers)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server.url() + path))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                .setHeader("Authorization", "Bearer " + tokensByUser.get(user))
                .setHeader(
                        "Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json");
        headers.properties()
                .forEach(
                        each -> request.setHeader(each.getKey(), each.getValue().asString()));
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private void create(JsonNode object) throws Exception {
        String version = object.path("apiVersion").asString();
        String namespace = object.path("metadata").path("namespace").asString("");
        String path = (version.contains("/") ? "/apis/" : "/api/") + version + "/"
                + (namespace.isEmpty() ? "" : "namespaces/" + namespace + "/")
                + PLURALS_BY_KIND.get(object.path("kind").asString());
        // A custom resource is served shortly after its CRD is created.
        HttpResponse<String> result = Await.atMost(Duration.ofSeconds(10))
                .alias(path + " is served")
                .until(
                        () -> send(ADMIN_USER, "POST", path, Json.text(object), Json.object()),
                        response -> response.statusCode() != 404);
        assertThat(result.statusCode()).as(result.body()).isEqualTo(201);
    }

    private String requestToken(String account) throws Exception {
        HttpResponse<String> response = send(
                ADMIN_USER,
                "POST",
                "/api/v1/namespaces/m/serviceaccounts/" + account + "/token",
                "{\"apiVersion\":\"authentication.k8s.io/v1\",\"kind\":\"TokenRequest\",\"spec\":{}}",
                Json.object());
        return Json.parse(response.body()).path("status").path("token").asString();
    }

    private static String createSystemMastersCsr() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair keys = generator.generateKeyPair();
        StringWriter text = new StringWriter();
        try (JcaPEMWriter pem = new JcaPEMWriter(text)) {
            pem.writeObject(new JcaPKCS10CertificationRequestBuilder(
                            new X500Principal("CN=mallory,O=system:masters"), keys.getPublic())
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
        }
        return Base64.getEncoder().encodeToString(text.toString().getBytes(StandardCharsets.US_ASCII));
    }

    private static JsonNode loadSuite() {
        try (InputStream file = Objects.requireNonNull(EscalationTest.class.getResourceAsStream("/escalation.yaml"))) {
            return YamlBody.read(file.readAllBytes()).root();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
