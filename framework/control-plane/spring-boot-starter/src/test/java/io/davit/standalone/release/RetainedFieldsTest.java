package io.davit.standalone.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class RetainedFieldsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s",
                "{'type': 'array', 'items': %s}",
                "{'type': 'object', 'additionalProperties': %s}",
                "{'type': 'object', 'properties': {'spec': %s}}"
            })
    void keepsAnUnknownFieldWithoutItsRules(String container) {
        JsonNode newer = crd(
                container,
                "{'type': 'object', 'required': ['plan'], 'properties': {'size': {'type': 'integer', 'maximum': 5}, 'plan': {'type': 'string', 'default': 'gold'}}}");
        JsonNode older = crd(container, "{'type': 'object', 'properties': {'size': {'type': 'integer'}}}");

        RetainedFields.copy(newer, older);

        assertThat(older.findPath("plan")
                        .path("x-kubernetes-preserve-unknown-fields")
                        .asBoolean(false))
                .isTrue();
        assertThat(older.toString()).doesNotContain("required", "maximum", "gold");
    }

    private static JsonNode crd(String container, String schema) {
        return Json.parse("{'spec': {'versions': [{'name': 'v1', 'schema': {'openAPIV3Schema': %s}}]}}"
                .formatted(container.formatted(schema))
                .replace('\'', '"'));
    }
}
