package io.davit.patch.typed;

import io.davit.model.json.Json;
import io.davit.patch.fields.FieldSet;
import io.davit.patch.fields.PathElement;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** Removes fields and list elements from an object. A map or list that becomes empty turns into null. */
final class FieldRemover {

    private FieldRemover() {}

    static ObjectNode removeFields(ObjectNode object, FieldSet fields, Type type) {
        return removeFromMap(object, fields, type);
    }

    private static JsonNode removeFromValue(JsonNode value, FieldSet fields, @Nullable Type type) {
        if (type == null) {
            return value;
        }
        return switch (value) {
            case ObjectNode map
            when type.mergeMode(value) == MergeMode.MAP ->
                type.isAtomicMap() ? NullNode.getInstance() : nullIfEmpty(removeFromMap(map, fields, type));
            case ArrayNode list
            when type.mergeMode(value) == MergeMode.LIST ->
                type.isAtomicList() ? NullNode.getInstance() : nullIfEmpty(removeFromList(list, fields, type));
            default -> value;
        };
    }

    private static JsonNode nullIfEmpty(JsonNode container) {
        return container.isEmpty() ? NullNode.getInstance() : container;
    }

    private static ObjectNode removeFromMap(ObjectNode map, FieldSet fields, Type type) {
        ObjectNode remaining = Json.object();
        for (Map.Entry<String, JsonNode> member : map.properties()) {
            PathElement element = PathElement.field(member.getKey());
            if (!fields.has(element)) {
                FieldSet childFields = fields.below(element);
                remaining.set(
                        member.getKey(),
                        childFields == null
                                ? member.getValue()
                                : removeFromValue(member.getValue(), childFields, type.fieldType(member.getKey())));
            }
        }
        return remaining;
    }

    private static ArrayNode removeFromList(ArrayNode list, FieldSet fields, Type type) {
        ArrayNode remaining = Json.array();
        int index = 0;
        for (JsonNode item : list) {
            PathElement element = Objects.requireNonNullElse(type.pathElement(item), PathElement.index(index++));
            if (!fields.has(element)) {
                FieldSet childFields = fields.below(element);
                remaining.add(childFields == null ? item : removeFromValue(item, childFields, type.itemType()));
            }
        }
        return remaining;
    }
}
