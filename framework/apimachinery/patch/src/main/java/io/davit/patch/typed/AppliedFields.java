package io.davit.patch.typed;

import io.davit.patch.fields.FieldSet;
import io.davit.patch.fields.PathElement;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the fields that an applied configuration owns: leaves, elements of keyed lists and sets, keys of maps, and maps that are empty or null.
 * Duplicate elements count once, as a whole.
 */
final class AppliedFields {

    private AppliedFields() {}

    static FieldSet collect(ObjectNode object, Type type) {
        FieldSet set = new FieldSet();
        collectFields(object, type, set);
        return set;
    }

    private static void collectFields(ObjectNode map, Type type, FieldSet result) {
        for (Map.Entry<String, JsonNode> member : map.properties()) {
            String name = member.getKey();
            JsonNode value = member.getValue();
            Type field = type.fieldType(name);
            PathElement element = PathElement.field(name);
            boolean emptyMap = value.isObject() && value.isEmpty();
            if (field == null || isLeaf(value, field) || value.isNull() || emptyMap || !type.declaresField(name)) {
                result.add(element);
            }
            if (field != null) {
                collectChild(element, value, field, result);
            }
        }
    }

    private static void collectElements(ArrayNode list, Type type, FieldSet result) {
        Map<PathElement, Integer> counts = new HashMap<>();
        for (JsonNode item : list) {
            PathElement element = type.pathElement(item);
            if (element != null) {
                counts.merge(element, 1, Integer::sum);
            }
        }
        int index = 0;
        for (JsonNode item : list) {
            PathElement element = Objects.requireNonNullElse(type.pathElement(item), PathElement.index(index++));
            result.add(element);
            if (counts.getOrDefault(element, 1) == 1) {
                collectChild(element, item, type.itemType(), result);
            }
        }
    }

    private static void collectChild(PathElement element, JsonNode value, Type type, FieldSet result) {
        if (isLeaf(value, type)) {
            return;
        }
        FieldSet set = result.fill(element);
        if (value instanceof ObjectNode map) {
            collectFields(map, type, set);
        } else if (value instanceof ArrayNode list) {
            collectElements(list, type, set);
        }
        result.dropEmpty(element);
    }

    private static boolean isLeaf(JsonNode value, Type type) {
        return switch (type.mergeMode(value)) {
            case SCALAR -> true;
            case MAP -> type.isAtomicMap();
            case LIST -> type.isAtomicList();
        };
    }
}
