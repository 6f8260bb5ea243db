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
        applyDefaults(object, schema);
    }

    /** Removes nulls from fields that are not nullable, except in lists and where there is a default. */
    public static void dropNulls(JsonNode value, @Nullable Schema schema) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode map) {
            Schema additionalProperties = schema.additionalProperties();
            map.properties().removeIf(member -> {
                Schema property = schema.property(member.getKey());
                Schema fieldSchema = property == null ? additionalProperties : property;
                return fieldSchema != null
                        && isNonNullableNull(member.getValue(), fieldSchema)
                        && fieldSchema.defaultValue() == null;
            });
            map.forEachEntry((name, member) -> {
                Schema property = schema.property(name);
                dropNulls(member, property == null ? additionalProperties : property);
            });
        } else if (value instanceof ArrayNode list) {
            list.forEach(element -> dropNulls(element, schema.items()));
        }
    }

    private static void applyDefaults(JsonNode value, @Nullable Schema schema) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode map) {
            applyObjectDefaults(map, schema);
        } else if (value instanceof ArrayNode list) {
            applyListDefaults(list, schema.items());
        }
    }

    private static void applyObjectDefaults(ObjectNode map, Schema schema) {
        Schema additionalProperties = schema.additionalProperties();
        schema.properties().forEach((name, property) -> {
            JsonNode fallback = property.defaultValue();
            JsonNode existing = map.get(name);
            if (fallback != null && (existing == null || isNonNullableNull(existing, property))) {
                map.set(name, fallback.deepCopy());
            }
        });
        for (Map.Entry<String, JsonNode> member : map.properties()) {
            Schema property = schema.property(member.getKey());
            if (property == null
                    && additionalProperties != null
                    && isNonNullableNull(member.getValue(), additionalProperties)) {
                JsonNode fallback = additionalProperties.defaultValue();
                if (fallback != null) {
                    member.setValue(fallback.deepCopy());
                }
            }
            applyDefaults(member.getValue(), property == null ? additionalProperties : property);
        }
    }

    private static void applyListDefaults(ArrayNode list, @Nullable Schema items) {
        if (items == null) {
            return;
        }
        JsonNode fallback = items.defaultValue();
        for (int i = 0; i < list.size(); i++) {
            if (fallback != null && isNonNullableNull(list.get(i), items)) {
                list.set(i, fallback.deepCopy());
            }
            applyDefaults(list.get(i), items);
        }
    }

    private static boolean isNonNullableNull(JsonNode value, Schema schema) {
        return value.isNull() && !schema.nullable();
    }
}
