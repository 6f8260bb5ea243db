package io.davit.cel.value;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds nested objects whose type names do not match their field paths. Intermediate maps and lists add no path
 * segment.
 */
public final class MisplacedTypes {

    private static final String JSON_PATCH_TYPE_NAME = "JSONPatch";

    private final List<String> errors = new ArrayList<>();

    private MisplacedTypes() {}

    /** Returns the errors in a value, or in the values of JSON patch operations. */
    public static List<String> in(Object value) {
        MisplacedTypes misplaced = new MisplacedTypes();
        misplaced.visitRoot(value);
        return misplaced.errors;
    }

    private void visitRoot(Object value) {
        switch (value) {
            case StructValue struct
            when struct.typeName().equals(JSON_PATCH_TYPE_NAME) ->
                struct.fields().values().forEach(this::visitRoot);
            case StructValue struct -> visit(struct, struct.typeName());
            case ListValue list -> list.forEach(this::visitRoot);
            default -> {}
        }
    }

    private void visit(Object value, String expected) {
        switch (value) {
            case StructValue struct -> {
                if (!struct.typeName().equals(expected)) {
                    errors.add("unexpected type name " + Json.quote(struct.typeName()) + ", expected "
                            + Json.quote(expected) + ", which matches field name path from root Object type");
                }
                struct.fields().forEach((name, field) -> visit(field, expected + "." + name));
            }
            case ListValue list -> list.forEach(element -> visit(element, expected));
            case JsonBacked json -> {}
            case MapValue map -> {
                for (Object key : map.keys()) {
                    Object element = map.find(key);
                    if (element != null) {
                        visit(element, expected);
                    }
                }
            }
            default -> {}
        }
    }
}
