package io.davit.test.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class NormalizerTest {

    private static final String UID = "11111111-2222-4333-8444-555555555555";
    private static final String OTHER_UID = "99999999-2222-4333-8444-555555555555";

    private final Normalizer normalizer = new Normalizer(
            "{\"generateName\":\"pod-\",\"port\":30007,\"given\":\"10.0.9.9\"}",
            Map.of("golden-abc", "<ns>"),
            "127.0.0.1:6443");

    @Test
    void doesNotMistakePartOfAUidForAVersion() {
        Normalizer fresh = new Normalizer("", Map.of(), "localhost:1");
        var response = Json.object().put("kind", "Pod").put("message", "56d22d4d-387f-4321-90be-1cae897031b1 at 4321");
        response.putObject("metadata").put("name", "web").put("uid", "u").put("resourceVersion", "4321");
        fresh.register(response);

        assertThat(fresh.normalize(response, false).path("message").asString()).isEqualTo("<uid:1> at <rv:1>");
    }

    @Test
    void numbersUidsByFirstAppearance() {
        assertThat(normalize("[\"" + UID + "\",\"" + OTHER_UID + "\",\"of " + UID + "\"]"))
                .isEqualTo("[\"<uid:1>\",\"<uid:2>\",\"of <uid:1>\"]");
    }

    @Test
    void renumbersResourceVersionsInOrder() {
        String objects = "[{\"metadata\":{\"name\":\"b\",\"resourceVersion\":\"40\"}},"
                + "{\"metadata\":{\"name\":\"a\",\"resourceVersion\":\"7\"}},"
                + "{\"items\":[],\"metadata\":{\"resourceVersion\":\"41\"}}]";
        assertThat(normalize(objects))
                .contains("\"resourceVersion\":\"<rv:2>\"")
                .contains("\"resourceVersion\":\"<rv:1>\"")
                .contains("\"resourceVersion\":\"<rv>\"");
        assertThat(normalize("{\"message\":\"at 40, not 39\"}")).isEqualTo("{\"message\":\"at <rv:2>, not 39\"}");
        assertThat(normalize("{\"message\":\"a.svc:40\"}")).contains("a.svc:40");
    }

    @Test
    void replacesNamespaceNamesAndServerAddress() {
        assertThat(normalize("{\"golden-abc\":\"in golden-abc at https://127.0.0.1:6443/x\"}"))
                .isEqualTo("{\"<ns>\":\"in <ns> at https://<server>/x\"}");
    }

    @Test
    void replacesGeneratedNames() {
        String created = "{\"metadata\":{\"generateName\":\"pod-\",\"name\":\"pod-x7k2p\"}}";
        assertThat(normalize(created)).contains("\"name\":\"pod-<rand:1>\"");
        assertThat(normalize("\"pods \\\"pod-bcdfg\\\" exists\"")).contains("pod-<rand>");
    }

    @Test
    void replacesTimesNearNowOnly() {
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        assertThat(normalize("[\"" + now + "\",\"2020-01-01T00:00:00Z\"]"))
                .isEqualTo("[\"<time>\",\"2020-01-01T00:00:00Z\"]");
    }

    @Test
    void replacesServerAssignedValues() {
        assertThat(normalize("[{\"nodePort\":31000},{\"nodePort\":30007},\"10.0.3.4\",\"10.0.9.9\",\"192.168.0.1\"]"))
                .isEqualTo(
                        "[{\"nodePort\":\"<port:1>\"},{\"nodePort\":30007},\"<ip:1>\",\"10.0.9.9\",\"192.168.0.1\"]");
    }

    @Test
    void dropsManagedFieldsUnlessKept() {
        JsonNode object = Json.parse("{\"metadata\":{\"managedFields\":[{}]}}");
        assertThat(normalizer.normalize(object, false)).hasToString("{\"metadata\":{}}");
        assertThat(normalizer.normalize(object, true)).hasToString("{\"metadata\":{\"managedFields\":[{}]}}");
    }

    @Test
    void replacesAgesOnlyInAgeColumns() {
        assertThat(normalize("{\"kind\":\"Table\",\"columnDefinitions\":[{\"name\":\"Name\"},{\"name\":\"Age\"}],"
                        + "\"rows\":[{\"cells\":[\"5m\",\"5m3s\"]}]}"))
                .contains("\"cells\":[\"5m\",\"<age>\"]");
    }

    private String normalize(String json) {
        JsonNode value = Json.parse(json);
        normalizer.register(value);
        return Json.text(normalizer.normalize(value, false));
    }
}
