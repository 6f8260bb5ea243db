package io.davit.kinds;

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A field that field selectors may name beyond {@code metadata.name} and {@code metadata.namespace}.
 *
 * @param label what a selector says, such as {@code spec.nodeName}
 * @param path the names to walk, such as {@code [spec, nodeName]}
 * @param absent what an object without the field is taken to have, such as {@code false} for {@code spec.unschedulable}; the path of another
 *     field when it begins with a dot
 */
public record SelectableField(String label, List<String> path, String absent) {

    public SelectableField {
        path = List.copyOf(path);
    }

    /** The field whose label is its path. */
    public static SelectableField of(String label) {
        return new SelectableField(label, List.of(label.split("\\.")), "");
    }

    /** Reads {@code label}, {@code label=absent}, {@code label:path} or {@code label:path=absent}. */
    public static SelectableField parse(String text) {
        int equals = text.indexOf('=');
        String absent = equals < 0 ? "" : text.substring(equals + 1);
        String place = equals < 0 ? text : text.substring(0, equals);
        int colon = place.indexOf(':');
        String label = colon < 0 ? place : place.substring(0, colon);
        return new SelectableField(label, List.of(place.substring(colon + 1).split("\\.")), absent);
    }

    /** The value as selectors compare it. */
    public String value(JsonNode object) {
        JsonNode value = at(object, path);
        if (value.isValueNode() && !value.asString("").isEmpty()) {
            return value.asString("");
        }
        return absent.startsWith(".")
                ? at(object, List.of(absent.substring(1).split("\\."))).asString("")
                : absent;
    }

    private static JsonNode at(JsonNode object, List<String> path) {
        JsonNode at = object;
        for (String name : path) {
            at = at.path(name);
        }
        return at;
    }
}
