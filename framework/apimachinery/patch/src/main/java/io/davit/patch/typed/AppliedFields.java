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

    private static void collectFields(ObjectNode map, Type type, FieldSet into) {
        for (Map.Entry<String, JsonNode> member : map.properties()) {
            String name = member.getKey();
            JsonNode value = member.getValue();
            Type field = type.field(name);
            PathElement element = PathElement.field(name);
            boolean emptyMap = value.isObject() && value.isEmpty();
            if (field == null || isLeaf(value, field) || value.isNull() || emptyMap || !type.declares(name)) {
                into.add(element);
            }
            if (field != null) {
                collectChild(element, value, field, into);
            }
        }
    }

    private static void collectElements(ArrayNode list, Type type, FieldSet into) {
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
            into.add(element);
            if (counts.getOrDefault(element, 1) == 1) {
                collectChild(element, item, type.items(), into);
            }
        }
    }

    private static void collectChild(PathElement element, JsonNode value, Type type, FieldSet into) {
        if (isLeaf(value, type)) {
            return;
        }
        FieldSet set = into.fill(element);
        if (value instanceof ObjectNode map) {
            collectFields(map, type, set);
        } else if (value instanceof ArrayNode list) {
            collectElements(list, type, set);
        }
        into.dropEmpty(element);
    }

    private static boolean isLeaf(JsonNode value, Type type) {
        return switch (type.mergeMode(value)) {
            case SCALAR -> true;
            case MAP -> type.isAtomicMap();
            case LIST -> type.isAtomicList();
        };
    }
}
