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
 * Interns schemas for request handling, without their descriptions, which make up most of their size. Identical
 * subschemas, from a string field to a whole pod template, are then shared by all CRDs.
 */
final class SharedSchemas {

    /** Keyed by source JSON, to which each schema holds a strong reference. */
    private static final Map<JsonNode, WeakReference<Schema>> CACHE = new WeakHashMap<>();

    private SharedSchemas() {}

    static Schema internWithoutDescriptions(ObjectNode schema) {
        ObjectNode plain = Json.object();
        Map<JsonNode, Schema> subschemas = new IdentityHashMap<>();
        schema.forEachEntry((keyword, value) -> {
            switch (keyword) {
                case "description" -> {}
                case "items", "additionalProperties" -> plain.set(keyword, internSubschema(value, subschemas));
                case "properties" -> {
                    ObjectNode properties = plain.putObject(keyword);
                    value.forEachEntry((name, property) -> properties.set(name, internSubschema(property, subschemas)));
                }
                default -> plain.set(keyword, value);
            }
        });
        return intern(plain, subschemas);
    }

    /** Returns the interned JSON of a subschema, and adds its schema to {@code subschemas}. */
    private static JsonNode internSubschema(JsonNode value, Map<JsonNode, Schema> subschemas) {
        if (!(value instanceof ObjectNode json)) {
            return value;
        }
        Schema schema = internWithoutDescriptions(json);
        subschemas.put(schema.source(), schema);
        return schema.source();
    }

    private static synchronized Schema intern(ObjectNode json, Map<JsonNode, Schema> subschemas) {
        WeakReference<Schema> reference = CACHE.get(json);
        Schema cached = reference == null ? null : reference.get();
        if (cached != null) {
            return cached;
        }
        Schema schema = Schema.read(json, part -> Objects.requireNonNull(subschemas.get(part)));
        CACHE.remove(json); // put alone would keep the old key, which is about to be garbage-collected
        CACHE.put(json, new WeakReference<>(schema));
        return schema;
    }
}
