package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import io.davit.await.Await;
import io.davit.certificate.TestCertificate;
import io.davit.model.json.Json;
import io.davit.pki.Credential;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests an extension API server behind the Service {@code sky/weather}. */
class AggregationTest {

    private static final String SERVICES_PATH = "/api/v1/namespaces/sky/services";
    private static final String API_SERVICES_PATH = "/apis/apiregistration.k8s.io/v1/apiservices";
    private static final String API_SERVICE_NAME_SEGMENT = "/v1.weather.example.com";
    private static final String WEATHER_API_PATH = "/apis/weather.example.com/v1";
    private static final String RESOURCE_LIST_JSON = """
            {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "weather.example.com/v1", "resources": [
              {"name": "winds", "singularName": "wind", "namespaced": true, "kind": "Wind", "verbs": ["get", "list", "calm"],
               "shortNames": ["wi"]},
              {"name": "winds/gust", "singularName": "", "namespaced": true, "kind": "Gust", "verbs": ["get"]}]}
            """;

    private final TestApiServer server = TestApiServer.start();
    private TlsServer extensionServer;

    @BeforeEach
    void start() throws Exception {
        extensionServer = new TlsServer(
                "weather.sky.svc",
                List.of(server.keyring().frontProxy().authority()),
                AggregationTest::serveWeatherApi);
        sendAsAdmin("POST", "/api/v1/namespaces", "{'metadata': {'name': 'sky'}}");
        sendAsAdmin(
                "POST",
                SERVICES_PATH,
                "{'metadata': {'name': 'weather'}, 'spec': {'type': 'ExternalName', 'externalName': 'localhost'}}");
    }

    @AfterEach
    void stop() {
        extensionServer.close();
        server.close();
    }

    private static void serveWeatherApi(HttpExchange exchange) throws IOException {
        switch (exchange.getRequestURI().getPath()) {
            case WEATHER_API_PATH -> respond(exchange, 200, RESOURCE_LIST_JSON);
            case "/openapi/v3" ->
                respond(
                        exchange,
                        200,
                        "{\"paths\": {\"apis/weather.example.com/v1\": {\"serverRelativeURL\": \"/openapi/v3/apis/weather.example.com/v1?hash=1\"}}}");
            case "/openapi/v2" -> respond(exchange, 200, """
                    {"paths": {"/apis/": {}, "/apis/weather.example.com/v1/winds": {"get": {}}},
                     "definitions": {"com.example.Wind": {"type": "object"}}}
                    """);
            case WEATHER_API_PATH + "/away" -> {
                exchange.getResponseHeaders().set("Location", "https://elsewhere.example.com/");
                respond(exchange, 302, "");
            }
            default -> respond(exchange, 200, describeRequest(exchange));
        }
    }

    private static String describeRequest(HttpExchange exchange) throws IOException {
        ObjectNode received = Json.object()
                .put("method", exchange.getRequestMethod())
                .put("uri", exchange.getRequestURI().toString())
                .put(
                        "client",
                        ((HttpsExchange) exchange)
                                .getSSLSession()
                                .getPeerPrincipal()
                                .getName())
                .put("body", new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        exchange.getRequestHeaders().forEach((name, values) -> received.put(name, String.join(",", values)));
        return Json.text(received);
    }

    private static void respond(HttpExchange exchange, int code, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(code, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private JsonNode sendAsAdmin(String method, String path, String body) throws Exception {
        return Json.parse(server.send(method, path, body.replace('\'', '"'), TestApiServer.ADMIN_TOKEN)
                .body());
    }

    private void registerApiService(String trust) throws Exception {
        registerApiService(extensionServer.port(), trust);
    }

    private void registerApiService(int port, String trust) throws Exception {
        sendAsAdmin(
                "POST",
                API_SERVICES_PATH,
                "{'metadata': {'name': 'v1.weather.example.com'}, 'spec': {'group': 'weather.example.com', 'version': 'v1',"
                        + " 'groupPriorityMinimum': 100, 'versionPriority': 10, 'service': {'namespace': 'sky', 'name':"
                        + " 'weather', 'port': %d}, %s}}".formatted(port, trust));
    }

    private String caBundleField() {
        return "'caBundle': '%s'"
                .formatted(Base64.getEncoder()
                        .encodeToString(extensionServer.caPem().getBytes(StandardCharsets.UTF_8)));
    }

    private JsonNode awaitResponse(String path, Predicate<JsonNode> condition) {
        return Await.atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(50))
                .alias(path)
                .until(() -> sendAsAdmin("GET", path, ""), condition);
    }

    private static JsonNode availableCondition(JsonNode apiService) {
        return apiService.path("status").path("conditions").path(0);
    }

    private void awaitAvailable() throws Exception {
        awaitResponse(
                API_SERVICES_PATH + API_SERVICE_NAME_SEGMENT,
                found -> availableCondition(found).path("status").asString("").equals("True"));
    }

    @Test
    void proxiesRequestsWithTheUsersIdentity() throws Exception {
        registerApiService(caBundleField());
        awaitAvailable();

        HttpRequest request = server.newRequest(
                        WEATHER_API_PATH + "/namespaces/sky/winds?watch=0&x=%2F", TestApiServer.ADMIN_TOKEN)
                .header("X-Remote-User", "somebody-else")
                .header("X-Remote-Extra-Secret", "smuggled")
                .method("POST", HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        JsonNode received = Json.parse(server.send(request).body());

        assertThat(received.path("client").asString()).isEqualTo("CN=front-proxy-client");
        assertThat(received.path("X-remote-user").asString()).isEqualTo("admin");
        assertThat(received.path("X-remote-group").asString()).isEqualTo("system:masters,system:authenticated");
        assertThat(received.has("X-remote-extra-secret")).isFalse();
        assertThat(received.has("Authorization")).isFalse();
        assertThat(received.path("method").asString()).isEqualTo("POST");
        assertThat(received.path("uri").asString()).isEqualTo(WEATHER_API_PATH + "/namespaces/sky/winds?watch=0&x=%2F");
        assertThat(received.path("body").asString()).isEqualTo("{}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void acceptsACertificateWithEmptyNames(boolean verified) throws Exception {
        TestCertificate selfSigned =
                TestCertificate.withSubject("").onlyFor("weather.sky.svc").selfSigned();
        extensionServer.close();
        extensionServer = new TlsServer(
                new Credential(selfSigned.key(), List.of(selfSigned.certificate())),
                selfSigned.certificate(),
                List.of(server.keyring().frontProxy().authority()),
                AggregationTest::serveWeatherApi);

        registerApiService(verified ? caBundleField() : "'insecureSkipTLSVerify': true");
        awaitAvailable();

        assertThat(sendAsAdmin("GET", WEATHER_API_PATH + "/winds", "")
                        .path("client")
                        .asString())
                .isEqualTo("CN=front-proxy-client");
    }

    @Test
    void doesNotProxyUnauthorizedRequests() throws Exception {
        registerApiService(caBundleField());
        awaitAvailable();

        HttpResponse<String> rejected =
                server.send("GET", WEATHER_API_PATH + "/namespaces/sky/winds", "", TestApiServer.ALICE_TOKEN);

        assertThat(rejected.statusCode()).isEqualTo(403);
        assertThat(rejected.body())
                .contains("cannot list resource \\\"winds\\\" in API group \\\"weather.example.com\\\"");
    }

    @Test
    void addsAggregatedApiToDiscoveryAndOpenApi() throws Exception {
        registerApiService(caBundleField());
        awaitAvailable();

        awaitResponse("/apis", groups -> groups.path("groups").toString().contains("weather.example.com/v1"));
        HttpRequest request = server.newRequest("/apis", TestApiServer.ADMIN_TOKEN)
                .header("Accept", "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList")
                .build();
        JsonNode last = Json.parse(server.send(request).body())
                .path("items")
                .valueStream()
                .toList()
                .getLast();
        assertThat(last.path("metadata").path("name").asString()).isEqualTo("weather.example.com");
        JsonNode version = last.path("versions").path(0);
        assertThat(version.path("freshness").asString()).isEqualTo("Current");
        assertThat(version.path("resources").path(0).path("verbs").toString()).isEqualTo("[\"get\",\"list\",\"calm\"]");
        assertThat(version.path("resources")
                        .path(0)
                        .path("subresources")
                        .path(0)
                        .path("subresource")
                        .asString())
                .isEqualTo("gust");
        assertThat(sendAsAdmin("GET", WEATHER_API_PATH, "")
                        .path("resources")
                        .path(0)
                        .path("name")
                        .asString())
                .isEqualTo("winds");
        assertThat(sendAsAdmin("GET", "/openapi/v3", "")
                        .path("paths")
                        .path("apis/weather.example.com/v1")
                        .toString())
                .contains("hash=1");
        assertThat(sendAsAdmin("GET", "/openapi/v3/apis/weather.example.com/v1", "")
                        .path("uri")
                        .asString())
                .isEqualTo("/openapi/v3/apis/weather.example.com/v1");
        JsonNode old = sendAsAdmin("GET", "/openapi/v2", "");
        assertThat(old.path("paths").has(WEATHER_API_PATH + "/winds")).isTrue();
        assertThat(old.path("paths").path("/apis/").has("get")).isTrue();
        assertThat(old.path("definitions").has("com.example.Wind")).isTrue();
    }

    @Test
    void proxiesUpgradedConnections() throws Exception {
        try (EchoExtensionServer echoServer =
                new EchoExtensionServer(server.keyring().frontProxy().authority())) {
            registerApiService(echoServer.port(), "'insecureSkipTLSVerify': true");
            awaitAvailable();
            try (Socket client = server.sslContext().getSocketFactory().createSocket("127.0.0.1", server.port())) {
                client.setSoTimeout(20_000);
                client.getOutputStream()
                        .write(
                                "GET %s HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n"
                                        .formatted(WEATHER_API_PATH + "/winds/x/listen?y=1", TestApiServer.ADMIN_TOKEN)
                                        .getBytes(StandardCharsets.US_ASCII));

                assertThat(EchoExtensionServer.readHead(client.getInputStream()))
                        .startsWith("HTTP/1.1 101 ");
                client.getOutputStream().write("hello".getBytes(StandardCharsets.US_ASCII));
                assertThat(new String(client.getInputStream().readNBytes(5), StandardCharsets.US_ASCII))
                        .isEqualTo("hello");
            }
            assertThat(echoServer.lastUpgradeRequest())
                    .startsWith("GET " + WEATHER_API_PATH + "/winds/x/listen?y=1 HTTP/1.1")
                    .containsIgnoringCase("X-Remote-User: admin")
                    .doesNotContain("Bearer");
        }
    }

    @Test
    void returns503OnlyForGroupOfUnavailableExtensionServer() throws Exception {
        registerApiService(caBundleField());
        awaitAvailable();
        extensionServer.close();

        HttpResponse<String> rejected = server.send("GET", WEATHER_API_PATH + "/winds", "", TestApiServer.ADMIN_TOKEN);
        assertThat(rejected.statusCode()).isEqualTo(503);
        assertThat(rejected.body()).contains("the extension API server of v1.weather.example.com is not available");
        assertThat(server.send("GET", "/apis/apps/v1", "", TestApiServer.ADMIN_TOKEN)
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void reportsWhyAnApiServiceIsUnavailable() throws Exception {
        registerApiService("'caBundle': '%s'"
                .formatted(Base64.getEncoder()
                        .encodeToString(io.davit.pki.Pem.certificates(
                                        List.of(server.keyring().authority()))
                                .getBytes(StandardCharsets.UTF_8))));

        JsonNode condition = availableCondition(awaitResponse(
                API_SERVICES_PATH + API_SERVICE_NAME_SEGMENT,
                found -> availableCondition(found).path("status").asString("").equals("False")));

        assertThat(condition.path("reason").asString()).isEqualTo("FailedDiscoveryCheck");
        assertThat(condition.path("message").asString())
                .isEqualTo(
                        "failing or missing response from https://weather.sky.svc:%d/apis/weather.example.com/v1: tls:"
                                        .formatted(extensionServer.port())
                                + " failed to verify certificate: x509: certificate signed by unknown authority");
        sendAsAdmin("DELETE", SERVICES_PATH + "/weather", "");
        awaitResponse(
                API_SERVICES_PATH + API_SERVICE_NAME_SEGMENT,
                found -> availableCondition(found)
                        .path("message")
                        .asString("")
                        .equals("service/weather in \"sky\" is not present"));
    }

    @Test
    void rejectsRedirectFromExtensionServer() throws Exception {
        registerApiService(caBundleField());
        awaitAvailable();

        HttpResponse<String> rejected = server.send("GET", WEATHER_API_PATH + "/away", "", TestApiServer.ADMIN_TOKEN);

        assertThat(rejected.statusCode()).isEqualTo(503);
        assertThat(rejected.body()).contains("attempted to redirect this request, which is not permitted");
    }
}
