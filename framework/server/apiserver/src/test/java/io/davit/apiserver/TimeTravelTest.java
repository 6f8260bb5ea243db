package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.model.json.Json;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reading objects and lists as they were. */
class TimeTravelTest {

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";
    private static final String METADATA = "application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io";

    private LocalServer server;

    @BeforeEach
    void start() throws Exception {
        server = LocalServer.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void getsAnObjectAtEachRevision() throws Exception {
        long first = revision(write("POST", CONFIG_MAPS, configMap("a", "1")));
        long second = revision(write("PUT", CONFIG_MAPS + "/a", configMap("a", "2")));

        assertThat(getAtRevision(CONFIG_MAPS + "/a", first).at("/data/v").asString())
                .isEqualTo("1");
        assertThat(revision(getAtRevision(CONFIG_MAPS + "/a", first))).isEqualTo(first);
        assertThat(getAtRevision(CONFIG_MAPS + "/a", second).at("/data/v").asString())
                .isEqualTo("2");
    }

    @Test
    void returnsTheEarlierStateBetweenRevisions() throws Exception {
        long first = revision(write("POST", CONFIG_MAPS, configMap("a", "1")));
        long between = revision(write("POST", CONFIG_MAPS, configMap("b", "1")));
        write("PUT", CONFIG_MAPS + "/a", configMap("a", "2"));

        assertThat(revision(getAtRevision(CONFIG_MAPS + "/a", between))).isEqualTo(first);
    }

    @Test
    void thePrecedingRevisionHasThePreviousState() throws Exception {
        long first = revision(write("POST", CONFIG_MAPS, configMap("a", "1")));
        write("POST", CONFIG_MAPS, configMap("b", "1"));
        long second = revision(write("PUT", CONFIG_MAPS + "/a", configMap("a", "2")));
        write("POST", CONFIG_MAPS, configMap("c", "1"));
        long third = revision(write("PUT", CONFIG_MAPS + "/a", configMap("a", "3")));

        assertThat(revision(getAtRevision(CONFIG_MAPS + "/a", third - 1))).isEqualTo(second);
        assertThat(revision(getAtRevision(CONFIG_MAPS + "/a", second - 1))).isEqualTo(first);
        assertThat(read(CONFIG_MAPS + "/a", first - 1).statusCode()).isEqualTo(404);
    }

    @Test
    void aDeletedObjectExistsOnlyBeforeItsDeletion() throws Exception {
        long created = revision(write("POST", CONFIG_MAPS, configMap("a", "1")));
        write("DELETE", CONFIG_MAPS + "/a", "");
        long after = revision(write("POST", CONFIG_MAPS, configMap("b", "1")));

        assertThat(getAtRevision(CONFIG_MAPS + "/a", created).at("/data/v").asString())
                .isEqualTo("1");
        HttpResponse<String> gone = read(CONFIG_MAPS + "/a", after);
        assertThat(gone.statusCode()).isEqualTo(404);
        assertThat(gone.body()).contains("configmaps \\\"a\\\" not found");
    }

    @Test
    void listsAtAPastRevision() throws Exception {
        write("POST", CONFIG_MAPS, configMap("a", "1"));
        long both = revision(write("POST", CONFIG_MAPS, configMap("b", "1")));
        write("PUT", CONFIG_MAPS + "/a", configMap("a", "2"));
        write("DELETE", CONFIG_MAPS + "/b", "");

        JsonNode list = getAtRevision(CONFIG_MAPS, both);
        assertThat(values(list)).containsExactly("1", "1");
        assertThat(list.at("/metadata/resourceVersion").asString()).isEqualTo(String.valueOf(both));
    }

    @Test
    void listPagesShareOneRevision() throws Exception {
        write("POST", CONFIG_MAPS, configMap("a", "1"));
        long both = revision(write("POST", CONFIG_MAPS, configMap("b", "1")));
        write("PUT", CONFIG_MAPS + "/b", configMap("b", "2"));

        JsonNode first = parse(read(CONFIG_MAPS + "?limit=1", both));
        String token = first.at("/metadata/continue").asString();
        JsonNode second =
                parse(server.send("GET", CONFIG_MAPS + "?limit=1&continue=" + token, "", LocalServer.ADMIN_TOKEN));
        assertThat(values(first)).containsExactly("1");
        assertThat(values(second)).containsExactly("1");
        assertThat(second.at("/metadata/continue").asString("")).isEmpty();
    }

    @Test
    void servesTablesAndMetadataAtPastRevisions() throws Exception {
        long first = revision(write("POST", CONFIG_MAPS, configMap("a", "1")));
        write("PUT", CONFIG_MAPS + "/a", configMap("a", "2").replace("\"v\"", "\"v\":\"1\",\"w\""));

        assertThat(read(CONFIG_MAPS + "/a", first, TABLE).body()).contains("\"cells\":[\"a\",1,");
        assertThat(read(CONFIG_MAPS, first, TABLE).body()).contains("\"cells\":[\"a\",1,");
        JsonNode metadata = parse(read(CONFIG_MAPS + "/a", first, METADATA));
        assertThat(metadata.get("kind").asString()).isEqualTo("PartialObjectMetadata");
        assertThat(revision(metadata)).isEqualTo(first);
    }

    @Test
    void servesTheScaleAtPastRevisions() throws Exception {
        String sets = "/apis/apps/v1/namespaces/default/replicasets";
        String set = """
                {"metadata":{"name":"r"},"spec":{"replicas":%d,"selector":{"matchLabels":{"a":"b"}},\
                "template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}}}}""";
        long one = revision(write("POST", sets, set.formatted(1)));
        write("PUT", sets + "/r", set.formatted(5));

        assertThat(getAtRevision(sets + "/r/scale", one).at("/spec/replicas").asInt())
                .isEqualTo(1);
    }

    @Test
    void servesCustomResourcesAtPastRevisions() throws Exception {
        write("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", """
                {"metadata":{"name":"jars.example.com"},"spec":{"group":"example.com","scope":"Cluster",\
                "names":{"plural":"jars","singular":"jar","kind":"Jar"},"versions":[{"name":"v1","served":true,"storage":true,\
                "schema":{"openAPIV3Schema":{"type":"object","properties":{"size":{"type":"integer"}}}}}]}}""");
        String jars = "/apis/example.com/v1/jars";
        await(jars);
        String jar = "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Jar\",\"metadata\":{\"name\":\"j\"%s},\"size\":%d}";
        long first = revision(write("POST", jars, jar.formatted("", 1)));
        write("PUT", jars + "/j", jar.formatted(",\"resourceVersion\":\"" + first + "\"", 2));

        assertThat(getAtRevision(jars + "/j", first).get("size").asInt()).isEqualTo(1);
        assertThat(getAtRevision(jars, first).at("/items/0/size").asInt()).isEqualTo(1);
    }

    @Test
    void compactedRevisionsAreExpired() throws Exception {
        long first = revision(write("POST", CONFIG_MAPS, configMap("a", "1")));
        long second = revision(write("PUT", CONFIG_MAPS + "/a", configMap("a", "2")));
        server.store().compact(first);

        HttpResponse<String> rejected = read(CONFIG_MAPS + "/a", first);
        assertThat(rejected.statusCode()).isEqualTo(410);
        assertThat(parse(rejected).get("reason").asString()).isEqualTo("Expired");
        assertThat(parse(rejected).get("message").asString())
                .isEqualTo("too old resource version: " + first + " (" + second + ")");
        assertThat(read(CONFIG_MAPS, first).statusCode()).isEqualTo(410);
        assertThat(getAtRevision(CONFIG_MAPS + "/a", second).at("/data/v").asString())
                .isEqualTo("2");
    }

    @Test
    void anExpiredPageReturnsANewContinueToken() throws Exception {
        long first = revision(write("POST", CONFIG_MAPS, configMap("a", "1")));
        for (String name : List.of("b", "c", "d")) {
            write("POST", CONFIG_MAPS, configMap(name, name));
        }
        server.store().compact(revision(write("PUT", CONFIG_MAPS + "/c", configMap("c", "new"))));
        String next = CONFIG_MAPS + "?limit=1&continue=";

        HttpResponse<String> late = server.send("GET", next + continueToken(first, "a"), "", LocalServer.ADMIN_TOKEN);
        assertThat(late.statusCode()).isEqualTo(410);
        assertThat(parse(late).get("reason").asString()).isEqualTo("Expired");

        List<String> rest = new ArrayList<>();
        String token = parse(late).at("/metadata/continue").asString();
        while (!token.isEmpty()) {
            JsonNode page = parse(server.send("GET", next + token, "", LocalServer.ADMIN_TOKEN));
            rest.addAll(values(page));
            token = page.at("/metadata/continue").asString("");
        }
        assertThat(rest).containsExactly("b", "new", "d");
    }

    private static String continueToken(long revision, String after) {
        String json = "{\"v\":\"meta.k8s.io/v1\",\"rv\":" + revision + ",\"start\":\"" + after + "\\u0000\"}";
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aFutureRevisionTimesOutQuickly() throws Exception {
        HttpResponse<String> rejected = read(CONFIG_MAPS + "/a", 4_000_000_000L);

        assertThat(rejected.statusCode()).isEqualTo(504);
        assertThat(parse(rejected).at("/details/causes/0/reason").asString()).isEqualTo("ResourceVersionTooLarge");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "resourceVersionMatch=Exact | resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden unless"
                        + " resourceVersion is provided",
                "resourceVersion=0&resourceVersionMatch=Exact | resourceVersionMatch: Forbidden: resourceVersionMatch"
                        + " \"exact\" is forbidden for resourceVersion \"0\"",
                "resourceVersion=1&resourceVersionMatch=exact | resourceVersionMatch: Unsupported value: \"exact\":"
                        + " supported values: \"Exact\", \"NotOlderThan\", \"\"",
            })
    void invalidOptionsAreABadRequestWithCauses(String query, String text) throws Exception {
        HttpResponse<String> rejected = server.send("GET", CONFIG_MAPS + "/a?" + query, "", LocalServer.ADMIN_TOKEN);

        JsonNode status = parse(rejected);
        assertThat(rejected.statusCode()).isEqualTo(400);
        assertThat(status.get("message").asString()).isEqualTo("GetOptions.meta.k8s.io \"\" is invalid: " + text);
        assertThat(status.at("/details/causes/0/field").asString()).isEqualTo("resourceVersionMatch");
    }

    private void await(String path) {
        Await.atMost(Duration.ofSeconds(10))
                .pollInterval(Duration.ofMillis(50))
                .alias(path + " is served")
                .until(
                        () -> server.send("GET", path, "", LocalServer.ADMIN_TOKEN)
                                .statusCode(),
                        code -> code == 200);
    }

    private ObjectNode write(String method, String path, String body) throws Exception {
        HttpResponse<String> response = server.send(method, path, body, LocalServer.ADMIN_TOKEN);
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
        return parse(response);
    }

    private JsonNode getAtRevision(String path, long revision) throws Exception {
        HttpResponse<String> response = read(path, revision);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return parse(response);
    }

    private HttpResponse<String> read(String path, long revision) throws Exception {
        return read(path, revision, "application/json");
    }

    private HttpResponse<String> read(String path, long revision, String accept) throws Exception {
        String query = (path.contains("?") ? "&" : "?") + "resourceVersion=" + revision + "&resourceVersionMatch=Exact";
        return server.send(server.request(path + query, LocalServer.ADMIN_TOKEN)
                .header("Accept", accept)
                .build());
    }

    private static ObjectNode parse(HttpResponse<String> response) {
        return Json.parseObject(response.body().getBytes(StandardCharsets.UTF_8));
    }

    private static String configMap(String name, String value) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"v\":\"" + value + "\"}}";
    }

    private static long revision(JsonNode object) {
        return Long.parseLong(object.at("/metadata/resourceVersion").asString());
    }

    private static List<String> values(JsonNode list) {
        return StreamSupport.stream(list.get("items").spliterator(), false)
                .filter(item -> item.at("/metadata/name").asString().length() == 1)
                .map(item -> item.at("/data/v").asString())
                .toList();
    }
}
