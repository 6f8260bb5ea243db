package io.davit.builtin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class GoStructFormatTest {

    @Test
    void printsFieldsInStructOrder() {
        JsonNode profile = Json.parse("{\"localhostProfile\": \"x\"}");
        assertThat(Json.text(GoStructFormat.format("SeccompProfile", profile)))
                .isEqualTo("{\"Type\":\"\",\"LocalhostProfile\":\"x\"}");
        assertThat(Json.text(GoStructFormat.format("SeccompProfile", null))).isEqualTo("null");
    }

    @Test
    void printsMetadataInline() {
        JsonNode template = Json.parse("{\"metadata\": {\"labels\": {\"a\": \"b\"}}, \"spec\": {}}");
        assertThat(Json.text(GoStructFormat.format("PodTemplateSpec", template)))
                .startsWith("{\"labels\":{\"a\":\"b\"},\"Spec\":{\"Volumes\":null,");
    }

    @Test
    void printsADiffWithContext() {
        JsonNode before = Json.parse("{\"name\": \"e\", \"image\": \"busybox\"}");
        JsonNode after = Json.parse("{\"name\": \"e\", \"image\": \"busybox:2\"}");
        assertThat(GoStructFormat.diff("EphemeralContainer", before, after)).isEqualTo("""
                @@ -1,6 +1,6 @@
                 {
                  "Name": "e",
                - "Image": "busybox",
                + "Image": "busybox:2",
                  "Command": null,
                  "Args": null,
                  "WorkingDir": "",
                """);
        assertThat(GoStructFormat.diff("EphemeralContainer", before, before)).isEmpty();
    }

    @Test
    void diffShowsListInsertions() {
        JsonNode before = Json.parse("{\"name\": \"c\"}");
        JsonNode after = Json.parse("{\"name\": \"c\", \"env\": [{\"name\": \"A\", \"value\": \"b\"}]}");
        assertThat(GoStructFormat.diff("Container", before, after)).isEqualTo("""
                @@ -6,7 +6,13 @@
                  "WorkingDir": "",
                  "Ports": null,
                  "EnvFrom": null,
                - "Env": null,
                + "Env": [
                +  {
                +   "Name": "A",
                +   "Value": "b",
                +   "ValueFrom": null
                +  }
                + ],
                  "Resources": {
                   "Limits": null,
                   "Requests": null,
                """);
    }
}
