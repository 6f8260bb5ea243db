package io.davit.cel.value;

import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Constructs the {@code Object} and {@code JSONPatch} values of mutations. */
public final class Patches {

    /** The type of one operation of a JSON patch. */
    public static final String OPERATION = "JSONPatch";

    /** The type of an apply configuration. Nested types have names such as {@code Object.spec}. */
    public static final String OBJECT = "Object";

    private static final Set<String> STRING_FIELDS = Set.of("op", "path", "from");

    private Patches() {}

    /** Returns the constructor of a type, which maps fields to an object or a failure. */
    public static Function<Map<String, Object>, Object> maker(String typeName) {
        return typeName.equals(OPERATION) ? Patches::toPatchOperation : fields -> new StructValue(typeName, fields);
    }

    private static Object toPatchOperation(Map<String, Object> fields) {
        for (Map.Entry<String, Object> field : fields.entrySet()) {
            String name = field.getKey();
            if (STRING_FIELDS.contains(name)) {
                if (!(field.getValue() instanceof String)) {
                    return new Failure("unexpected type "
                            + TypeName.of(field.getValue()).name() + " for JSONPatchType '" + name + "' field");
                }
            } else if (!name.equals("value")) {
                return new Failure("unexpected JSONPatchType field: " + name);
            }
        }
        return new StructValue(OPERATION, fields);
    }
}
