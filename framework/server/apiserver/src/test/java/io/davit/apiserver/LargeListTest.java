package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.kinds.protobuf.Protobuf;
import io.davit.model.json.Json;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Large Tables and metadata lists are streamed, and partly copied from the stored bytes. */
class LargeListTest {

    private static final int OBJECT_COUNT = 2_500;

    @ParameterizedTest
    @ValueSource(strings = {"Table", "PartialObjectMetadataList"})
    void compactAndPrettyListsHaveTheSameItems(String listKind) throws Exception {
        try (TestApiServer server = TestApiServer.start()) {
            for (int i = 0; i < OBJECT_COUNT; i++) {
                server.store().compareAndSet("/registry/configmaps/default/map-" + i, 0, configMapJson(i));
            }

            JsonNode compact = listElements(server, listKind, "");

            assertThat(compact).hasSize(OBJECT_COUNT).isEqualTo(listElements(server, listKind, "?pretty=true"));
            assertThat(compact.findValuesAsString("manager")).hasSize(OBJECT_COUNT);
        }
    }

    /** With 25 MB, most objects are kept compressed, and the protobuf list is encoded twice. */
    @Test
    @Tag("slow")
    void largeListsAreCompleteInJsonAndProtobuf() throws Exception {
        try (TestApiServer server = TestApiServer.start()) {
            for (int i = 0; i < OBJECT_COUNT; i++) {
                ObjectNode map = Json.parseObject(configMapJson(i));
                map.withObjectProperty("data").put("file", fileContent("map-" + i));
                server.store().compareAndSet("/registry/configmaps/default/map-" + i, 0, Json.bytes(map));
            }

            JsonNode json = Json.parse(list(server, "application/json")).path("items");

            assertThat(json)
                    .hasSize(OBJECT_COUNT)
                    .allSatisfy(item -> assertThat(item.at("/data/file").asString())
                            .isEqualTo(fileContent(item.at("/metadata/name").asString())));
            assertThat(Protobuf.decode(list(server, Protobuf.MEDIA_TYPE)).path("items"))
                    .isEqualTo(json);
        }
    }

    /** Events of {@code events.k8s.io} are converted, and 20 MB are too many to convert before the response starts. */
    @Test
    @Tag("slow")
    void aLargeConvertedListHasTheSameItemsAsItsPages() throws Exception {
        String path = "/apis/events.k8s.io/v1/namespaces/default/events";
        try (TestApiServer server = TestApiServer.start()) {
            for (int i = 0; i < 100; i++) {
                ObjectNode event = Json.object().put("apiVersion", "v1").put("kind", "Event");
                event.putObject("metadata").put("name", "e" + i).put("namespace", "default");
                // Without a time, the Event would expire during the test.
                event.put(
                        "lastTimestamp",
                        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
                event.put("message", (i + "ä").repeat(50_000));
                server.store().compareAndSet("/registry/events/default/e" + i, 0, Json.bytes(event));
            }

            HttpResponse<String> all = server.send("GET", path, "", TestApiServer.ADMIN_TOKEN);
            JsonNode page = Json.parse(server.send("GET", path + "?limit=3", "", TestApiServer.ADMIN_TOKEN)
                    .body());

            assertThat(all.headers().firstValue("Content-Length")).isEmpty();
            assertThat(Json.parse(all.body()).path("items"))
                    .hasSize(100)
                    .startsWith(page.at("/items/0"), page.at("/items/1"), page.at("/items/2"))
                    .allMatch(item -> item.path("note").asString().endsWith("ä"));
        }
    }

    private static String fileContent(String name) {
        return (name + "=ä\n").repeat(800);
    }

    private static byte[] list(TestApiServer server, String mediaType) throws Exception {
        return server.client()
                .send(
                        server.newRequest("/api/v1/namespaces/default/configmaps", TestApiServer.ADMIN_TOKEN)
                                .header("Accept", mediaType)
                                .build(),
                        HttpResponse.BodyHandlers.ofByteArray())
                .body();
    }

    private static byte[] configMapJson(int number) {
        return """
            {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"map-%d","namespace":"default","annotations":{"a":"größe ]\\"}"},\
            "managedFields":[{"manager":"m","operation":"Update","fieldsV1":{"f:data":{}}}]},"data":{"one":"1","two":"2"}}""".formatted(number).getBytes(StandardCharsets.UTF_8);
    }

    private static JsonNode listElements(TestApiServer server, String listKind, String query) throws Exception {
        HttpResponse<String> response = server.send(
                server.newRequest("/api/v1/namespaces/default/configmaps" + query, TestApiServer.ADMIN_TOKEN)
                        .header("Accept", "application/json;as=" + listKind + ";v=v1;g=meta.k8s.io")
                        .build());
        assertThat(response.headers().firstValue("Content-Length")).isEmpty();
        return Json.parse(response.body()).path(listKind.equals("Table") ? "rows" : "items");
    }
}
