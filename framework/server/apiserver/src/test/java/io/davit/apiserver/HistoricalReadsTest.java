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

/** Reads objects and lists at past revisions. */
class HistoricalReadsTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";
    private static final String TABLE_MEDIA_TYPE = "application/json;as=Table;v=v1;g=meta.k8s.io";
    private static final String METADATA_MEDIA_TYPE = "application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io";

    private TestApiServer server;

    @BeforeEach
    void start() throws Exception {
        server = TestApiServer.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void getsAnObjectAtEachRevision() throws Exception {
        long first = resourceVersionOf(write("POST", CONFIG_MAPS_PATH, configMapJson("a", "1")));
        long second = resourceVersionOf(write("PUT", CONFIG_MAPS_PATH + "/a", configMapJson("a", "2")));

        assertThat(getAtRevision(CONFIG_MAPS_PATH + "/a", first).at("/data/v").asString())
                .isEqualTo("1");
        assertThat(resourceVersionOf(getAtRevision(CONFIG_MAPS_PATH + "/a", first)))
                .isEqualTo(first);
        assertThat(getAtRevision(CONFIG_MAPS_PATH + "/a", second).at("/data/v").asString())
                .isEqualTo("2");
    }

    @Test
    void returnsLatestStateAtOrBeforeRequestedRevision() throws Exception {
        long first = resourceVersionOf(write("POST", CONFIG_MAPS_PATH, configMapJson("a", "1")));
        long between = resourceVersionOf(write("POST", CONFIG_MAPS_PATH, configMapJson("b", "1")));
        write("PUT", CONFIG_MAPS_PATH + "/a", configMapJson("a", "2"));

        assertThat(resourceVersionOf(getAtRevision(CONFIG_MAPS_PATH + "/a", between)))
                .isEqualTo(first);
    }

    @Test
    void returnsOldStateAtRevisionJustBeforeUpdate() throws Exception {
        long first = resourceVersionOf(write("POST", CONFIG_MAPS_PATH, configMapJson("a", "1")));
        write("POST", CONFIG_MAPS_PATH, configMapJson("b", "1"));
        long second = resourceVersionOf(write("PUT", CONFIG_MAPS_PATH + "/a", configMapJson("a", "2")));
        write("POST", CONFIG_MAPS_PATH, configMapJson("c", "1"));
        long third = resourceVersionOf(write("PUT", CONFIG_MAPS_PATH + "/a", configMapJson("a", "3")));

        assertThat(resourceVersionOf(getAtRevision(CONFIG_MAPS_PATH + "/a", third - 1)))
                .isEqualTo(second);
        assertThat(resourceVersionOf(getAtRevision(CONFIG_MAPS_PATH + "/a", second - 1)))
                .isEqualTo(first);
        assertThat(requestAtRevision(CONFIG_MAPS_PATH + "/a", first - 1).statusCode())
                .isEqualTo(404);
    }

    @Test
    void servesDeletedObjectOnlyAtRevisionsBeforeDeletion() throws Exception {
        long created = resourceVersionOf(write("POST", CONFIG_MAPS_PATH, configMapJson("a", "1")));
        write("DELETE", CONFIG_MAPS_PATH + "/a", "");
        long after = resourceVersionOf(write("POST", CONFIG_MAPS_PATH, configMapJson("b", "1")));

        assertThat(getAtRevision(CONFIG_MAPS_PATH + "/a", created).at("/data/v").asString())
                .isEqualTo("1");
        HttpResponse<String> notFound = requestAtRevision(CONFIG_MAPS_PATH + "/a", after);
        assertThat(notFound.statusCode()).isEqualTo(404);
        assertThat(notFound.body()).contains("configmaps \\\"a\\\" not found");
    }

    @Test
    void listsAtAPastRevision() throws Exception {
        write("POST", CONFIG_MAPS_PATH, configMapJson("a", "1"));
        long both = resourceVersionOf(write("POST", CONFIG_MAPS_PATH, configMapJson("b", "1")));
        write("PUT", CONFIG_MAPS_PATH + "/a", configMapJson("a", "2"));
        write("DELETE", CONFIG_MAPS_PATH + "/b", "");

        JsonNode list = getAtRevision(CONFIG_MAPS_PATH, both);
        assertThat(dataValues(list)).containsExactly("1", "1");
        assertThat(list.at("/metadata/resourceVersion").asString()).isEqualTo(String.valueOf(both));
    }

    @Test
    void listPagesShareOneRevision() throws Exception {
        write("POST", CONFIG_MAPS_PATH, configMapJson("a", "1"));
        long both = resourceVersionOf(write("POST", CONFIG_MAPS_PATH, configMapJson("b", "1")));
        write("PUT", CONFIG_MAPS_PATH + "/b", configMapJson("b", "2"));

        JsonNode first = parse(requestAtRevision(CONFIG_MAPS_PATH + "?limit=1", both));
        String token = first.at("/metadata/continue").asString();
        JsonNode second = parse(
                server.send("GET", CONFIG_MAPS_PATH + "?limit=1&continue=" + token, "", TestApiServer.ADMIN_TOKEN));
        assertThat(dataValues(first)).containsExactly("1");
        assertThat(dataValues(second)).containsExactly("1");
        assertThat(second.at("/metadata/continue").asString("")).isEmpty();
    }

    @Test
    void servesTablesAndMetadataAtPastRevisions() throws Exception {
        long first = resourceVersionOf(write("POST", CONFIG_MAPS_PATH, configMapJson("a", "1")));
        write("PUT", CONFIG_MAPS_PATH + "/a", configMapJson("a", "2").replace("\"v\"", "\"v\":\"1\",\"w\""));

        assertThat(requestAtRevision(CONFIG_MAPS_PATH + "/a", first, TABLE_MEDIA_TYPE)
                        .body())
                .contains("\"cells\":[\"a\",1,");
        assertThat(requestAtRevision(CONFIG_MAPS_PATH, first, TABLE_MEDIA_TYPE).body())
                .contains("\"cells\":[\"a\",1,");
        JsonNode metadata = parse(requestAtRevision(CONFIG_MAPS_PATH + "/a", first, METADATA_MEDIA_TYPE));
        assertThat(metadata.get("kind").asString()).isEqualTo("PartialObjectMetadata");
        assertThat(resourceVersionOf(metadata)).isEqualTo(first);
    }

    @Test
    void servesTheScaleAtPastRevisions() throws Exception {
        String sets = "/apis/apps/v1/namespaces/default/replicasets";
        String set = """
                {"metadata":{"name":"r"},"spec":{"replicas":%d,"selector":{"matchLabels":{"a":"b"}},\
                "template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}}}}""";
        long one = resourceVersionOf(write("POST", sets, set.formatted(1)));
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
        awaitServed(jars);
        String jar = "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Jar\",\"metadata\":{\"name\":\"j\"%s},\"size\":%d}";
        long first = resourceVersionOf(write("POST", jars, jar.formatted("", 1)));
        write("PUT", jars + "/j", jar.formatted(",\"resourceVersion\":\"" + first + "\"", 2));

        assertThat(getAtRevision(jars + "/j", first).get("size").asInt()).isEqualTo(1);
        assertThat(getAtRevision(jars, first).at("/items/0/size").asInt()).isEqualTo(1);
    }

    @Test
    void returns410ForCompactedRevision() throws Exception {
        long first = resourceVersionOf(write("POST", CONFIG_MAPS_PATH, configMapJson("a", "1")));
        long second = resourceVersionOf(write("PUT", CONFIG_MAPS_PATH + "/a", configMapJson("a", "2")));
        server.store().compact(first);

        HttpResponse<String> rejected = requestAtRevision(CONFIG_MAPS_PATH + "/a", first);
        assertThat(rejected.statusCode()).isEqualTo(410);
        assertThat(parse(rejected).get("reason").asString()).isEqualTo("Expired");
        assertThat(parse(rejected).get("message").asString())
                .isEqualTo("too old resource version: " + first + " (" + second + ")");
        assertThat(requestAtRevision(CONFIG_MAPS_PATH, first).statusCode()).isEqualTo(410);
        assertThat(getAtRevision(CONFIG_MAPS_PATH + "/a", second).at("/data/v").asString())
                .isEqualTo("2");
    }

    @Test
    void returnsNewContinueTokenWhenTokenHasExpired() throws Exception {
        long first = resourceVersionOf(write("POST", CONFIG_MAPS_PATH, configMapJson("a", "1")));
        for (String name : List.of("b", "c", "d")) {
            write("POST", CONFIG_MAPS_PATH, configMapJson(name, name));
        }
        server.store().compact(resourceVersionOf(write("PUT", CONFIG_MAPS_PATH + "/c", configMapJson("c", "new"))));
        String next = CONFIG_MAPS_PATH + "?limit=1&continue=";

        HttpResponse<String> late = server.send("GET", next + continueToken(first, "a"), "", TestApiServer.ADMIN_TOKEN);
        assertThat(late.statusCode()).isEqualTo(410);
        assertThat(parse(late).get("reason").asString()).isEqualTo("Expired");

        List<String> rest = new ArrayList<>();
        String token = parse(late).at("/metadata/continue").asString();
        while (!token.isEmpty()) {
            JsonNode page = parse(server.send("GET", next + token, "", TestApiServer.ADMIN_TOKEN));
            rest.addAll(dataValues(page));
            token = page.at("/metadata/continue").asString("");
        }
        assertThat(rest).containsExactly("b", "new", "d");
    }

    private static String continueToken(long revision, String after) {
        String json = "{\"v\":\"meta.k8s.io/v1\",\"rv\":" + revision + ",\"start\":\"" + after + "\\u0000\"}";
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void returns504ForFutureResourceVersion() throws Exception {
        HttpResponse<String> rejected = requestAtRevision(CONFIG_MAPS_PATH + "/a", 4_000_000_000L);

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
    void rejectsInvalidGetOptionsWithCauses(String query, String text) throws Exception {
        HttpResponse<String> rejected =
                server.send("GET", CONFIG_MAPS_PATH + "/a?" + query, "", TestApiServer.ADMIN_TOKEN);

        JsonNode status = parse(rejected);
        assertThat(rejected.statusCode()).isEqualTo(400);
        assertThat(status.get("message").asString()).isEqualTo("GetOptions.meta.k8s.io \"\" is invalid: " + text);
        assertThat(status.at("/details/causes/0/field").asString()).isEqualTo("resourceVersionMatch");
    }

    private void awaitServed(String path) {
        Await.atMost(Duration.ofSeconds(10))
                .pollInterval(Duration.ofMillis(50))
                .alias(path + " is served")
                .until(
                        () -> server.send("GET", path, "", TestApiServer.ADMIN_TOKEN)
                                .statusCode(),
                        code -> code == 200);
    }

    private ObjectNode write(String method, String path, String body) throws Exception {
        HttpResponse<String> response = server.send(method, path, body, TestApiServer.ADMIN_TOKEN);
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
        return parse(response);
    }

    private JsonNode getAtRevision(String path, long revision) throws Exception {
        HttpResponse<String> response = requestAtRevision(path, revision);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return parse(response);
    }

    private HttpResponse<String> requestAtRevision(String path, long revision) throws Exception {
        return requestAtRevision(path, revision, "application/json");
    }

    private HttpResponse<String> requestAtRevision(String path, long revision, String accept) throws Exception {
        String query = (path.contains("?") ? "&" : "?") + "resourceVersion=" + revision + "&resourceVersionMatch=Exact";
        return server.send(server.newRequest(path + query, TestApiServer.ADMIN_TOKEN)
                .header("Accept", accept)
                .build());
    }

    private static ObjectNode parse(HttpResponse<String> response) {
        return Json.parseObject(response.body().getBytes(StandardCharsets.UTF_8));
    }

    private static String configMapJson(String name, String value) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"v\":\"" + value + "\"}}";
    }

    private static long resourceVersionOf(JsonNode object) {
        return Long.parseLong(object.at("/metadata/resourceVersion").asString());
    }

    private static List<String> dataValues(JsonNode list) {
        return StreamSupport.stream(list.get("items").spliterator(), false)
                .filter(item -> item.at("/metadata/name").asString().length() == 1)
                .map(item -> item.at("/data/v").asString())
                .toList();
    }
}
