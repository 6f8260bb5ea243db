package io.davit.kinds;

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A field that field selectors support in addition to {@code metadata.name} and {@code metadata.namespace}.
 *
 * @param label the field's name in selectors, such as {@code spec.nodeName}
 * @param path the field's path in the object, such as {@code [spec, nodeName]}
 * @param defaultValue the value to use if the field is absent, such as {@code false} for {@code spec.unschedulable}; a value
 *     that starts with a dot is the path of a fallback field
 */
public record SelectableField(String label, List<String> path, String defaultValue) {

    public SelectableField {
        path = List.copyOf(path);
    }

    /** Creates a field whose label is also its path. */
    public static SelectableField of(String label) {
        return new SelectableField(label, List.of(label.split("\\.")), "");
    }

    /** Parses {@code label}, {@code label=absent}, {@code label:path} or {@code label:path=absent}. */
    public static SelectableField parse(String text) {
        int equals = text.indexOf('=');
        String defaultValue = equals < 0 ? "" : text.substring(equals + 1);
        String fieldPath = equals < 0 ? text : text.substring(0, equals);
        int colon = fieldPath.indexOf(':');
        String label = colon < 0 ? fieldPath : fieldPath.substring(0, colon);
        return new SelectableField(label, List.of(fieldPath.substring(colon + 1).split("\\.")), defaultValue);
    }

    /** Returns the field's value as the string that selectors compare. */
    public String extractValue(JsonNode object) {
        JsonNode value = valueAt(object, path);
        if (value.isValueNode() && !value.asString("").isEmpty()) {
            return value.asString("");
        }
        return defaultValue.startsWith(".")
                ? valueAt(object, List.of(defaultValue.substring(1).split("\\.")))
                        .asString("")
                : defaultValue;
    }

    private static JsonNode valueAt(JsonNode object, List<String> path) {
        JsonNode at = object;
        for (String name : path) {
            at = at.path(name);
        }
        return at;
    }
}
