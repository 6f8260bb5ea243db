package io.davit.registry.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class SharedSchemasTest {

    @Test
    void keepsFieldsAndDefaultsThatAreNamedDescription() {
        ObjectNode schema = withoutDescriptions("""
                {"description":"a","default":{"description":"b"},"properties":{"description":{"type":"string","description":"c"}}}""");

        assertThat(schema).isEqualTo(Json.parse("""
                {"default":{"description":"b"},"properties":{"description":{"type":"string"}}}"""));
    }

    @Test
    void sharesSubschemasThatDifferOnlyInDescriptions() {
        ObjectNode list = withoutDescriptions("""
                {"type":"array","items":{"type":"string","maxLength":7,"description":"a"}}""");
        ObjectNode map = withoutDescriptions("""
                {"type":"object","additionalProperties":{"type":"string","maxLength":7,"description":"b"}}""");

        assertThat(list.get("items")).isSameAs(map.get("additionalProperties"));
    }

    private static ObjectNode withoutDescriptions(String schema) {
        return SharedSchemas.internWithoutDescriptions((ObjectNode) Json.parse(schema))
                .source();
    }
}
