package io.davit.admin.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.ClientException;
import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Kubeconfig;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Histories of a server in this JVM, reached through its kubeconfig. */
@Tag("e2e")
class ObjectHistoryTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";
    private static final String DEPLOYMENT_TEMPLATE = """
            {"metadata":{"name":"web"},"spec":{"replicas":%d,"selector":{"matchLabels":{"a":"b"}},\
            "template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"%s"}]}}}}""";

    @TempDir
    Path tempDir;

    private Store store;
    private DavitServer server;
    private ClientConfig clientConfig;
    private HttpClient client;

    @BeforeEach
    void start() {
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        store = MemoryStore.create();
        server = DavitServer.start(DavitServerOptions.of(store, keyring));
        Path kubeconfig = tempDir.resolve("kubeconfig");
        new Kubeconfig(server.url(), keyring.authority(), keyring.administrator()).writeTo(kubeconfig);
        clientConfig = ClientConfig.read(kubeconfig);
        client = HttpClient.newBuilder().sslContext(clientConfig.sslContext()).build();
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
        store.close();
    }

    @Test
    void listsManagersAndChangedFieldsNewestFirst() throws Exception {
        String deployments = "/apis/apps/v1/namespaces/default/deployments";
        write("POST", deployments + "?fieldManager=maker", DEPLOYMENT_TEMPLATE.formatted(1, "i:1"));
        write("PUT", deployments + "/web?fieldManager=roller", DEPLOYMENT_TEMPLATE.formatted(1, "i:2"));
        write("PUT", deployments + "/web?fieldManager=scaler", DEPLOYMENT_TEMPLATE.formatted(3, "i:2"));

        assertThat(renderTextLines("deploy", "web"))
                .containsExactly(
                        "deployments.apps/web in default",
                        "",
                        "N  T  scaler (Update)",
                        "  .spec.replicas: 1 → 3",
                        "",
                        "N  T  roller (Update)",
                        "  .spec.template.spec.containers[name=\"c\"].image: \"i:1\" → \"i:2\"",
                        "",
                        "N  T  maker (Update)",
                        "  created");
    }

    @Test
    void redactsSecretValuesInEveryFormat() throws Exception {
        String secrets = "/api/v1/namespaces/default/secrets";
        write("POST", secrets, "{\"metadata\":{\"name\":\"s\"},\"data\":{\"p\":\"b2xkLXNlY3JldA==\"}}");
        write(
                "PUT",
                secrets + "/s",
                "{\"metadata\":{\"name\":\"s\"},\"stringData\":{\"p\":\"new-secret\",\"q\":\"q-secret\"}}");

        assertThat(renderTextLines("secret", "s")).contains("  .data.p: (secret) changed", "  .data.q: (secret) added");
        for (OutputFormat format : OutputFormat.values()) {
            assertThat(render(format, "secret", "s", 0, 0))
                    .doesNotContain("old-secret", "new-secret", "b2xk", "bmV3", "cS1z");
        }
    }

    @Test
    void findsADeletedObject() throws Exception {
        write("POST", CONFIG_MAPS_PATH, configMap("1"));
        write("PUT", CONFIG_MAPS_PATH + "/m", configMap("2"));
        write("DELETE", CONFIG_MAPS_PATH + "/m", "");

        assertThat(renderTextLines("cm", "m"))
                .containsSubsequence("  deleted", "  .data.v: \"1\" → \"2\"", "  created")
                .contains("N  T or later");
    }

    @Test
    void startsAtTheRequestedRevision() throws Exception {
        write("POST", CONFIG_MAPS_PATH, configMap("1"));
        long second = write("PUT", CONFIG_MAPS_PATH + "/m", configMap("2"));
        write("PUT", CONFIG_MAPS_PATH + "/m", configMap("3"));

        String output = render(OutputFormat.TEXT, "configmaps", "m", second, 1);
        assertThat(output).contains("\"1\" → \"2\"").doesNotContain("\"3\"", "created");
        assertThatThrownBy(() -> render(OutputFormat.TEXT, "cm", "m", 1, 0))
                .hasMessage("configmaps \"m\" in default did not exist at resourceVersion 1");
        assertThatThrownBy(() -> render(OutputFormat.TEXT, "cm", "m", 999_999, 0))
                .hasMessage("resourceVersion 999999 is in the future");
    }

    @Test
    void reportsWhereHistoryIsCompacted() throws Exception {
        write("POST", CONFIG_MAPS_PATH, configMap("1"));
        long second = write("PUT", CONFIG_MAPS_PATH + "/m", configMap("2"));
        long third = write("PUT", CONFIG_MAPS_PATH + "/m", configMap("3"));
        store.compact(second - 1);

        assertThat(renderTextLines("cm", "m"))
                .containsSubsequence(
                        "  .data.v: \"2\" → \"3\"",
                        "  (changes unknown: the previous revision has been compacted)",
                        "",
                        "Older revisions have been compacted.");
        assertThat(third).isGreaterThan(second);
        assertThatThrownBy(() -> render(OutputFormat.TEXT, "cm", "m", second - 1, 0))
                .hasMessage(
                        "resourceVersion " + (second - 1) + " has been compacted: the oldest available is " + second);
    }

    @Test
    void structuredOutputIsOneDocument() throws Exception {
        write("POST", CONFIG_MAPS_PATH + "?fieldManager=maker", configMap("1"));
        write("PUT", CONFIG_MAPS_PATH + "/m?fieldManager=editor", configMap("2"));

        JsonNode root = Json.parse(render(OutputFormat.JSON, "cm", "m", 0, 0));
        assertThat(root.get("resource").asString()).isEqualTo("configmaps");
        assertThat(root.get("complete").asBoolean()).isTrue();
        JsonNode newest = root.get("revisions").get(0);
        assertThat(newest.get("event").asString()).isEqualTo("Changed");
        assertThat(newest.get("manager").asString()).isEqualTo("editor");
        assertThat(Json.text(newest.get("changes"))).isEqualTo("[{\"path\":\".data.v\",\"old\":\"1\",\"new\":\"2\"}]");
        assertThat(root.get("revisions").get(1).get("event").asString()).isEqualTo("Created");
        assertThat(render(OutputFormat.YAML, "cm", "m", 0, 0)).contains("\n  manager: editor\n");
    }

    @Test
    void escapesTerminalControlCharacters() throws Exception {
        write("POST", CONFIG_MAPS_PATH, configMap("1"));
        write("PUT", CONFIG_MAPS_PATH + "/m", configMap("\\u001b[2J\\u009b\\u202e"));

        assertThat(render(OutputFormat.TEXT, "cm", "m", 0, 1))
                .contains("\\u001B[2J\\u009b\\u202e")
                .doesNotContain("\u001b", "\u009b", "\u202e");
    }

    @ParameterizedTest
    @ValueSource(strings = {"namespaces", "namespace", "ns", "Namespace", "namespaces.v1"})
    void resolvesPluralSingularShortNameAndKind(String name) throws Exception {
        assertThat(renderTextLines(name, "default"))
                .startsWith("namespaces/default")
                .contains("  created");
    }

    @Test
    void findsCustomResources() throws Exception {
        write("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", """
                {"metadata":{"name":"jars.example.com"},"spec":{"group":"example.com","scope":"Namespaced",\
                "names":{"plural":"jars","singular":"jar","kind":"Jar","shortNames":["jr"]},"versions":[{"name":"v1","served":true,\
                "storage":true,"schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}}""");
        String jars = "/apis/example.com/v1/namespaces/shop/jars";
        write("POST", "/api/v1/namespaces", "{\"metadata\":{\"name\":\"shop\"}}");
        String jar = "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Jar\",\"metadata\":{\"name\":\"j\"%s},\"size\":%d}";
        Await.atMost(Duration.ofSeconds(10))
                .pollInterval(Duration.ofMillis(50))
                .alias(jars + " is served")
                .until(() -> send("GET", jars, "").statusCode(), code -> code == 200);
        long first = write("POST", jars, jar.formatted("", 1));
        write("PUT", jars + "/j", jar.formatted(",\"resourceVersion\":\"" + first + "\"", 2));

        for (String name : List.of("jars", "jr", "Jar", "jars.example.com", "jars.v1.example.com")) {
            assertThat(render(OutputFormat.TEXT, name, "j", 0, 0, "shop")).contains(".size: 1 → 2");
        }
    }

    @Test
    void reportsMissingObjects() {
        assertThatThrownBy(() -> renderTextLines("boats", "b"))
                .hasMessage("the server doesn't have a resource type \"boats\"");
        assertThatThrownBy(() -> renderTextLines("cm", "nope"))
                .hasMessage("configmaps \"nope\" in default not found, now or in the retained history");
        assertThatThrownBy(() -> renderTextLines("node", "n"))
                .hasMessage("nodes \"n\" not found, now or in the retained history");
    }

    @Test
    void reportsAnUnreachableServer() {
        URI url = server.url();
        server.close();

        assertThatThrownBy(() -> renderTextLines("cm", "m"))
                .hasMessage("cannot reach " + url + ": is it running? (./davit up)");
    }

    @Test
    void suggestsThatTheKubeconfigIsForAnotherServer() throws Exception {
        Keyring other = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        Path kubeconfig = tempDir.resolve("other");
        new Kubeconfig(server.url(), other.authority(), other.administrator()).writeTo(kubeconfig);

        assertThatThrownBy(() -> ObjectHistory.open(ClientConfig.read(kubeconfig), "cm", null, "m"))
                .hasMessageContaining("does the kubeconfig belong to this server?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a: [",
                "kind: Config",
                "current-context: a",
                "{current-context: a, contexts: [{name: a, context: {cluster: c}}]}",
                "{current-context: a, contexts: [{name: a, context: {cluster: c}}], clusters: [{name: c, cluster: {server: '::'}}]}",
                "{current-context: a, contexts: [{name: a, context: {cluster: c, user: u}}], clusters: [{name: c, cluster: {server: 'https://x'}}], users: [{name: u, user: {exec: {}}}]}",
                "{current-context: a, contexts: [{name: a, context: {cluster: c, user: u}}], clusters: [{name: c, cluster: {server: 'https://x'}}], users: [{name: u, user: {client-certificate-data: eA==, client-key-data: eA==}}]}",
            })
    void reportsAnIncompleteKubeconfig(String text) throws Exception {
        Path file = Files.writeString(tempDir.resolve("broken"), text);

        assertThatThrownBy(() -> ClientConfig.read(file))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("kubeconfig " + file);
    }

    private List<String> renderTextLines(String resource, String name) {
        return render(OutputFormat.TEXT, resource, name, 0, 0)
                .replaceAll("(?m)^\\d+  ", "N  ")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[0-9:]+Z", "T")
                .lines()
                .toList();
    }

    private String render(OutputFormat format, String resource, String name, long at, int limit) {
        return render(format, resource, name, at, limit, null);
    }

    private String render(
            OutputFormat format, String resource, String name, long at, int limit, @Nullable String namespace) {
        StringWriter out = new StringWriter();
        try (ObjectHistory history = ObjectHistory.open(clientConfig, resource, namespace, name)) {
            format.print(history, at, limit, new PrintWriter(out), StandardCharsets.UTF_8);
        }
        return out.toString();
    }

    private static String configMap(String value) {
        return "{\"metadata\":{\"name\":\"m\"},\"data\":{\"v\":\"" + value + "\"}}";
    }

    /** The resourceVersion of what was written; 0 of what was deleted. */
    private long write(String method, String path, String body) throws Exception {
        HttpResponse<byte[]> response = send(method, path, body);
        assertThat(response.statusCode())
                .as(new String(response.body(), StandardCharsets.UTF_8))
                .isIn(200, 201);
        return Json.parseObject(response.body()).at("/metadata/resourceVersion").asLong(0);
    }

    private HttpResponse<byte[]> send(String method, String path, String body) throws Exception {
        return client.send(
                HttpRequest.newBuilder(clientConfig.server().resolve(path))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());
    }
}
