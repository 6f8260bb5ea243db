package io.davit.schema;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies a schema's defaults to a custom resource, in place and idempotently.
 *
 * <p>A null in a non-nullable field is replaced by the default, or removed if there is none. Nulls in lists without a
 * default are kept, and rejected later.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#defaulting-and-nullable">Defaulting
 *     and nullable</a>
 */
public final class Defaulter {

    private Defaulter() {}

    /** Removes nulls from fields that are not nullable, and sets defaults. */
    public static void apply(ObjectNode object, Schema schema) {
        dropNulls(object, schema);
        fill(object, schema);
    }

    /** Sets defaults, also in place of nulls in fields that are not nullable. Such nulls stay where there is no default. */
    public static void fill(ObjectNode object, Schema schema) {
        defaultValue(object, schema);
    }

    /** Removes nulls from fields that are not nullable, except in lists and where there is a default. */
    public static void dropNulls(JsonNode value, @Nullable Schema schema) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode map) {
            Schema others = schema.additionalProperties();
            map.properties().removeIf(member -> {
                Schema property = schema.property(member.getKey());
                Schema below = property == null ? others : property;
                return below != null && isNonNullableNull(member.getValue(), below) && below.defaultValue() == null;
            });
            map.forEachEntry((name, member) -> {
                Schema property = schema.property(name);
                dropNulls(member, property == null ? others : property);
            });
        } else if (value instanceof ArrayNode list) {
            list.forEach(element -> dropNulls(element, schema.items()));
        }
    }

    private static void defaultValue(JsonNode value, @Nullable Schema schema) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode map) {
            defaultMap(map, schema);
        } else if (value instanceof ArrayNode list) {
            defaultList(list, schema.items());
        }
    }

    private static void defaultMap(ObjectNode map, Schema schema) {
        Schema others = schema.additionalProperties();
        schema.properties().forEach((name, property) -> {
            JsonNode fallback = property.defaultValue();
            JsonNode existing = map.get(name);
            if (fallback != null && (existing == null || isNonNullableNull(existing, property))) {
                map.set(name, fallback.deepCopy());
            }
        });
        for (Map.Entry<String, JsonNode> member : map.properties()) {
            Schema property = schema.property(member.getKey());
            if (property == null && others != null && isNonNullableNull(member.getValue(), others)) {
                JsonNode fallback = others.defaultValue();
                if (fallback != null) {
                    member.setValue(fallback.deepCopy());
                }
            }
            defaultValue(member.getValue(), property == null ? others : property);
        }
    }

    private static void defaultList(ArrayNode list, @Nullable Schema items) {
        if (items == null) {
            return;
        }
        JsonNode fallback = items.defaultValue();
        for (int i = 0; i < list.size(); i++) {
            if (fallback != null && isNonNullableNull(list.get(i), items)) {
                list.set(i, fallback.deepCopy());
            }
            defaultValue(list.get(i), items);
        }
    }

    private static boolean isNonNullableNull(JsonNode value, Schema schema) {
        return value.isNull() && !schema.nullable();
    }
}
