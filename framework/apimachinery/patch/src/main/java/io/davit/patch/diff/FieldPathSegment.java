package io.davit.patch.diff;

import io.davit.model.json.Json;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** One segment of a field path. */
public sealed interface FieldPathSegment {

    /** An object field or a map key. */
    record Field(String name) implements FieldPathSegment {

        private static final Pattern IDENTIFIER_PATTERN = Pattern.compile("[A-Za-z_$][A-Za-z0-9_-]*");

        @Override
        public String toString() {
            return IDENTIFIER_PATTERN.matcher(name).matches() ? "." + name : "[" + Json.quote(name) + "]";
        }
    }

    /** A list element, identified by its key values. */
    record ListKey(List<String> keys, ObjectNode element) implements FieldPathSegment {

        @Override
        public String toString() {
            return keys.stream()
                    .map(key -> key + "=" + Json.text(element.get(key)))
                    .collect(Collectors.joining(",", "[", "]"));
        }
    }

    /** A list element, identified by its index. */
    record Index(int index) implements FieldPathSegment {

        @Override
        public String toString() {
            return "[" + index + "]";
        }
    }

    /** Formats a path, such as {@code .spec.containers[name="web"].image}. */
    static String format(List<FieldPathSegment> path) {
        return path.stream().map(FieldPathSegment::toString).collect(Collectors.joining());
    }
}
