package io.davit.generator.template;

import java.util.Map;
import java.util.TreeMap;

/** One of Helm's built-in objects. Reading a missing field is an error, because Helm may have that field. */
final class BuiltInObject extends TreeMap<String, Object> {

    private static final long serialVersionUID = 1;

    BuiltInObject(Map<String, ?> fields) {
        super(fields);
    }
}
