package io.davit.patch.typed;

import io.davit.model.json.Json;
import io.davit.patch.fields.PathElement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds errors in an applied configuration. Each message begins with the path of its field. */
final class ApplyValidator {

    private final List<String> errors = new ArrayList<>();

    private final boolean reportNulls;

    private ApplyValidator(boolean reportNulls) {
        this.reportNulls = reportNulls;
    }

    /**
     * @param nulls whether to report nulls too
     */
    static List<String> validate(ObjectNode object, Type type, boolean nulls) {
        ApplyValidator errors = new ApplyValidator(nulls);
        errors.validateFields("", object, type);
        return errors.errors;
    }

    private void addError(String path, String error) {
        errors.add(path + ": " + error);
    }

    private void validateValue(String path, JsonNode value, Type type) {
        if (value.isNull() && !reportNulls) {
            return;
        }
        switch (type.mergeMode(value)) {
            case SCALAR -> {
                String error = type.typeError(value);
                if (error != null) {
                    addError(path, error);
                }
            }
            case MAP -> {
                if (value instanceof ObjectNode map) {
                    validateFields(path, map, type);
                } else {
                    addError(path, "expected map, got " + GoValue.formatPointer(value));
                }
            }
            case LIST -> {
                if (value instanceof ArrayNode list) {
                    validateElements(path, list, type);
                } else {
                    addError(path, "expected list, got " + GoValue.formatPointer(value));
                }
            }
        }
    }

    private void validateFields(String path, ObjectNode map, Type type) {
        for (String name : new TreeSet<>(map.propertyNames())) {
            String field = path + "." + name;
            Type fieldType = type.fieldType(name);
            if (fieldType == null) {
                addError(field, "field not declared in schema");
            } else {
                validateValue(field, map.path(name), fieldType);
            }
        }
    }

    private void validateElements(String path, ArrayNode list, Type type) {
        Set<PathElement> seen = new HashSet<>();
        for (int i = 0; i < list.size(); i++) {
            JsonNode item = list.get(i);
            if (type.isAtomicList()) {
                validateValue(path + "[" + i + "]", item, type.itemType());
                continue;
            }
            PathElement element = type.pathElement(item);
            if (element == null) {
                addError(path, "element " + i + ": " + missingKeyError(item, type));
                return;
            }
            if (!seen.add(element)) {
                addError(path, "duplicate entries for key " + element.readable());
            }
            validateValue(path + element.readable(), item, type.itemType());
        }
    }

    /** Returns the reason why a list element has no valid key. */
    private static @Nullable String missingKeyError(JsonNode item, Type type) {
        if (type.isSet()) {
            return item.isNull()
                    ? "associative list without keys has an element that's an explicit null"
                    : item.isObject()
                            ? "associative list without keys has an element that's a map type"
                            : "not supported: associative list with lists as elements";
        }
        if (!item.isObject()) {
            return item.isNull()
                    ? "associative list with keys may not have a null element"
                    : "associative list with keys may not have non-map elements";
        }
        ArrayNode keys = Json.array();
        type.listMapKeys().forEach(keys::add);
        return "associative list with keys has an element that omits all key fields "
                + Json.text(keys).replace(',', ' ') + " (and doesn't have default values for any key fields)";
    }
}
