package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.audit.AuditOptions;
import io.davit.apiserver.audit.AuditPolicy;
import io.davit.await.Await;
import io.davit.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class AuditTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";

    private static final String POLICY_YAML = """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitManagedFields: true
            rules:
            - level: None
              nonResourceURLs: ['*']
            - level: RequestResponse
            """;

    @TempDir
    static Path directory;

    private static TestApiServer server;

    @BeforeAll
    static void start() {
        AuditOptions.Log log = new AuditOptions.Log(directory.resolve("audit.log"), 0, 0, 0, false);
        server = TestApiServer.start(
                options -> options.withAudit(new AuditOptions(AuditPolicy.parse(POLICY_YAML), log, null)));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void logsUserVerbAndObjectRefOfRequest() throws Exception {
        HttpResponse<String> created =
                server.send(server.newRequest(CONFIG_MAPS_PATH + "?note=a%0Ab", TestApiServer.ADMIN_TOKEN)
                        .header("Audit-ID", "its-name")
                        .header("X-Forwarded-For", "192.0.2.7, nonsense")
                        .header("User-Agent", "kubectl/v1")
                        .POST(
                                java.net.http.HttpRequest.BodyPublishers.ofString(
                                        "{\"metadata\":{\"name\":\"told\"},\"data\":{\"text\":\"one\\n{\\\"kind\\\":\\\"Event\\\"}\"}}"))
                        .build());
        assertThat(created.headers().firstValue("Audit-Id")).hasValue("its-name");

        List<JsonNode> events = awaitEvents("its-name", 2);
        assertThat(events)
                .extracting(each -> stringField(each, "stage"))
                .containsExactly("RequestReceived", "ResponseComplete");
        JsonNode event = events.getLast();
        assertThat(stringField(event, "level")).isEqualTo("RequestResponse");
        assertThat(stringField(event, "requestURI")).isEqualTo(CONFIG_MAPS_PATH + "?note=a%0Ab");
        assertThat(stringField(event, "verb")).isEqualTo("create");
        assertThat(event.path("user"))
                .isEqualTo(Json.parse(
                        "{\"username\":\"admin\",\"groups\":[\"system:masters\",\"system:authenticated\"]}"));
        assertThat(event.path("sourceIPs")).isEqualTo(Json.parse("[\"192.0.2.7\",\"127.0.0.1\"]"));
        assertThat(event.path("objectRef"))
                .isEqualTo(
                        Json.parse(
                                "{\"resource\":\"configmaps\",\"namespace\":\"default\",\"name\":\"told\",\"apiVersion\":\"v1\"}"));
        assertThat(event.path("responseStatus")).isEqualTo(Json.parse("{\"metadata\":{},\"code\":201}"));
        assertThat(event.path("requestObject").path("data").path("text").asString())
                .isEqualTo("one\n{\"kind\":\"Event\"}");
        assertThat(event.path("responseObject").path("metadata").has("uid")).isTrue();
        assertThat(event.path("responseObject").path("metadata").has("managedFields"))
                .isFalse();
        assertThat(stringField(event.path("annotations"), "authorization.k8s.io/decision"))
                .isEqualTo("allow");
    }

    /** The expected object is the one that kube-apiserver logs. */
    @Test
    void logsTheRequestObjectWithDefaultsAndWithoutUnknownFields() throws Exception {
        String services = "/api/v1/namespaces/default/services";
        String service = """
                {"metadata": {"name": "web"}, "unknown": 1, "spec": {"ports": [{"port": 80}]}}""";

        for (String id : List.of(
                sendAndGetAuditId("POST", services, service, TestApiServer.ADMIN_TOKEN),
                sendAndGetAuditId("PUT", services + "/web", service, TestApiServer.ADMIN_TOKEN))) {
            assertThat(awaitEvents(id, 2).getLast().path("requestObject")).isEqualTo(Json.parse("""
                    {"kind": "Service", "apiVersion": "v1", "metadata": {"name": "web"}, "status": {"loadBalancer": {}},
                     "spec": {"ports": [{"protocol": "TCP", "port": 80, "targetPort": 80}], "type": "ClusterIP",
                              "sessionAffinity": "None", "internalTrafficPolicy": "Cluster"}}"""));
        }
    }

    @Test
    void logsSameCredentialIdForTokenIssueAndUse() throws Exception {
        String accounts = "/api/v1/namespaces/default/serviceaccounts";
        sendAndGetAuditId("POST", accounts, "{\"metadata\":{\"name\":\"robot\"}}", TestApiServer.ADMIN_TOKEN);
        HttpResponse<String> issued = server.send("POST", accounts + "/robot/token", "{}", TestApiServer.ADMIN_TOKEN);
        String token = Json.parse(issued.body()).at("/status/token").asString();

        JsonNode issue = awaitEvents(issued.headers().firstValue("Audit-Id").orElseThrow(), 2)
                .getLast();
        JsonNode use = awaitEvents(sendAndGetAuditId("GET", CONFIG_MAPS_PATH, "", token), 2)
                .getLast();

        assertThat(stringField(issue.path("annotations"), "authentication.kubernetes.io/issued-credential-id"))
                .startsWith("JTI=")
                .isEqualTo(use.at("/user/extra/authentication.kubernetes.io~1credential-id/0")
                        .asString());
        assertThat(readLog()).doesNotContain(token);
    }

    @Test
    void logsResponseStatusOfForbiddenAndUnauthorizedRequests() throws Exception {
        String forbidden = sendAndGetAuditId("GET", CONFIG_MAPS_PATH, "", TestApiServer.ALICE_TOKEN);
        String unknown = sendAndGetAuditId("GET", CONFIG_MAPS_PATH, "", "nobody's");

        JsonNode rejected = awaitEvents(forbidden, 2).getLast();
        assertThat(rejected.path("responseStatus").path("code").asInt()).isEqualTo(403);
        assertThat(stringField(rejected.path("responseStatus"), "reason")).isEqualTo("Forbidden");
        assertThat(stringField(rejected.path("annotations"), "authorization.k8s.io/decision"))
                .isEqualTo("forbid");
        JsonNode unauthorized = awaitEvents(unknown, 1).getLast();
        assertThat(stringField(unauthorized, "stage")).isEqualTo("ResponseStarted");
        assertThat(unauthorized.path("responseStatus").path("code").asInt()).isEqualTo(401);
        assertThat(stringField(unauthorized.path("responseStatus"), "message"))
                .isEqualTo("Authentication failed, attempted: bearer");
    }

    @Test
    void neverLogsSecretBodies() throws Exception {
        String secret = sendAndGetAuditId(
                "POST",
                "/api/v1/namespaces/default/secrets",
                "{\"metadata\":{\"name\":\"hidden\"},\"stringData\":{\"password\":\"xyzzy\"}}",
                TestApiServer.ADMIN_TOKEN);
        String review = sendAndGetAuditId(
                "POST",
                "/apis/authentication.k8s.io/v1/tokenreviews",
                "{\"spec\":{\"token\":\"" + TestApiServer.ALICE_TOKEN + "\"}}",
                TestApiServer.ADMIN_TOKEN);

        JsonNode event = awaitEvents(secret, 2).getLast();
        assertThat(stringField(event, "level")).isEqualTo("Metadata");
        assertThat(stringField(event.path("objectRef"), "name")).isEqualTo("hidden");
        awaitEvents(review, 2);
        assertThat(readLog()).doesNotContain("xyzzy", "eHl6enk=", TestApiServer.ALICE_TOKEN, TestApiServer.ADMIN_TOKEN);
    }

    @Test
    void logsTheStartAndEndOfAWatch() throws Exception {
        HttpResponse<InputStream> watch = server.client()
                .send(
                        server.newRequest(CONFIG_MAPS_PATH + "?watch=true", TestApiServer.ADMIN_TOKEN)
                                .build(),
                        BodyHandlers.ofInputStream());
        String id = watch.headers().firstValue("Audit-Id").orElseThrow();
        assertThat(awaitEvents(id, 2))
                .extracting(each -> stringField(each, "stage"))
                .containsExactly("RequestReceived", "ResponseStarted");

        watch.body().close();
        assertThat(stringField(awaitEvents(id, 3).getLast(), "stage")).isEqualTo("ResponseComplete");
    }

    @Test
    void logsTheImpersonatedUser() throws Exception {
        HttpResponse<String> response = server.send(server.newRequest(CONFIG_MAPS_PATH, TestApiServer.ADMIN_TOKEN)
                .header("Impersonate-User", "jane")
                .build());

        JsonNode event = awaitEvents(response.headers().firstValue("Audit-Id").orElseThrow(), 2)
                .getLast();
        assertThat(stringField(event.path("user"), "username")).isEqualTo("admin");
        assertThat(stringField(event.path("impersonatedUser"), "username")).isEqualTo("jane");
    }

    @Test
    void flushesAllEventsOnShutdown() throws Exception {
        Path path = directory.resolve("last.log");
        AuditOptions.Log log = new AuditOptions.Log(path, 0, 0, 0, false);
        TestApiServer other = TestApiServer.start(
                options -> options.withAudit(new AuditOptions(AuditPolicy.parse(POLICY_YAML), log, null)));
        for (int i = 0; i < 50; i++) {
            other.send("GET", CONFIG_MAPS_PATH, "", TestApiServer.ADMIN_TOKEN);
        }
        other.close();

        assertThat(Files.readAllLines(path)).hasSize(100).allMatch(line -> line.endsWith("}"));
    }

    private static String sendAndGetAuditId(String method, String path, String body, String token) throws Exception {
        return server.send(method, path, body, token)
                .headers()
                .firstValue("Audit-Id")
                .orElseThrow();
    }

    /** Waits until a request has this many audit events, and returns them. */
    private static List<JsonNode> awaitEvents(String id, int count) {
        List<JsonNode> found = Await.atMost(Duration.ofSeconds(10))
                .alias(count + " audit events")
                .until(
                        () -> readLog()
                                .lines()
                                .filter(line -> line.contains("\"auditID\":\"" + id + "\""))
                                .map(Json::parse)
                                .toList(),
                        events -> events.size() >= count);
        assertThat(found).hasSize(count);
        return found;
    }

    private static String readLog() throws IOException {
        return Files.readString(directory.resolve("audit.log"));
    }

    private static String stringField(JsonNode node, String field) {
        return node.path(field).asString("");
    }
}
