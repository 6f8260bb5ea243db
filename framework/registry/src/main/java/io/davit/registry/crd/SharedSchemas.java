package io.davit.registry.crd;

import io.davit.model.json.Json;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON of schemas as requests need it: without descriptions, which are most of it. Equal parts are then common, such as a string field or a whole pod
 * template, and all definitions share one tree for each.
 */
final class SharedSchemas {

    private static final Map<JsonNode, WeakReference<ObjectNode>> KNOWN = new WeakHashMap<>();

    private SharedSchemas() {}

    /** The result must not be changed. */
    static ObjectNode withoutDescriptions(ObjectNode schema) {
        ObjectNode plain = Json.object();
        schema.forEachEntry((keyword, value) -> {
            switch (keyword) {
                case "description" -> {}
                case "items", "additionalProperties" -> plain.set(keyword, part(value));
                case "properties" -> {
                    ObjectNode properties = plain.putObject(keyword);
                    value.forEachEntry((name, property) -> properties.set(name, part(property)));
                }
                default -> plain.set(keyword, value);
            }
        });
        return shared(plain);
    }

    private static JsonNode part(JsonNode value) {
        return value instanceof ObjectNode schema ? withoutDescriptions(schema) : value;
    }

    private static synchronized ObjectNode shared(ObjectNode schema) {
        WeakReference<ObjectNode> reference = KNOWN.get(schema);
        ObjectNode known = reference == null ? null : reference.get();
        if (known != null) {
            return known;
        }
        KNOWN.put(schema, new WeakReference<>(schema));
        return schema;
    }
}
