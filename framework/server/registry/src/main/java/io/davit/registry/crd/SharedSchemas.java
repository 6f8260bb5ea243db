package io.davit.registry.crd;

import io.davit.model.json.Json;
import io.davit.schema.Schema;
import java.lang.ref.WeakReference;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Schemas as requests need them: without descriptions, which are most of their text. Equal parts are then common, such as a string field or a whole pod
 * template, and all definitions share one schema for each.
 */
final class SharedSchemas {

    /** By their source, which they keep alive. */
    private static final Map<JsonNode, WeakReference<Schema>> KNOWN = new WeakHashMap<>();

    private SharedSchemas() {}

    static Schema withoutDescriptions(ObjectNode schema) {
        ObjectNode plain = Json.object();
        Map<JsonNode, Schema> parts = new IdentityHashMap<>();
        schema.forEachEntry((keyword, value) -> {
            switch (keyword) {
                case "description" -> {}
                case "items", "additionalProperties" -> plain.set(keyword, part(value, parts));
                case "properties" -> {
                    ObjectNode properties = plain.putObject(keyword);
                    value.forEachEntry((name, property) -> properties.set(name, part(property, parts)));
                }
                default -> plain.set(keyword, value);
            }
        });
        return shared(plain, parts);
    }

    /** The shared JSON of a part, whose schema is added to {@code parts}. */
    private static JsonNode part(JsonNode value, Map<JsonNode, Schema> parts) {
        if (!(value instanceof ObjectNode json)) {
            return value;
        }
        Schema schema = withoutDescriptions(json);
        parts.put(schema.source(), schema);
        return schema.source();
    }

    private static synchronized Schema shared(ObjectNode json, Map<JsonNode, Schema> parts) {
        WeakReference<Schema> reference = KNOWN.get(json);
        Schema known = reference == null ? null : reference.get();
        if (known != null) {
            return known;
        }
        Schema schema = Schema.read(json, part -> Objects.requireNonNull(parts.get(part)));
        KNOWN.remove(json); // put alone would keep the old key, which is about to go
        KNOWN.put(json, new WeakReference<>(schema));
        return schema;
    }
}
