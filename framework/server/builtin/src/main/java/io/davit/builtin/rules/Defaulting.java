package io.davit.builtin.rules;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Sets default values for absent fields. Null and the empty string count as absent. */
public final class Defaulting {

    private Defaulting() {}

    public static void defaultStringIfEmpty(ObjectNode parent, String field, String value) {
        if (isEmpty(parent.get(field))) {
            parent.put(field, value);
        }
    }

    /** Like {@link #defaultStringIfEmpty}, for a Go pointer field, in which an empty string counts as set. */
    public static void defaultStringIfAbsent(ObjectNode parent, String field, String value) {
        if (isAbsent(parent.get(field))) {
            parent.put(field, value);
        }
    }

    public static void defaultNumber(ObjectNode parent, String field, int value) {
        if (isAbsent(parent.get(field))) {
            parent.put(field, value);
        }
    }

    /** Like {@link #defaultNumber}, but 0 also counts as absent. */
    public static void defaultNumberIfZero(ObjectNode parent, String field, int value) {
        JsonNode now = parent.get(field);
        if (isAbsent(now) || (now.isNumber() && now.longValue() == 0)) {
            parent.put(field, value);
        }
    }

    public static void defaultBoolean(ObjectNode parent, String field, boolean value) {
        if (isAbsent(parent.get(field))) {
            parent.put(field, value);
        }
    }

    public static void defaultListIfEmpty(ObjectNode parent, String field, String... values) {
        JsonNode now = parent.get(field);
        if (isAbsent(now) || now.isEmpty()) {
            ArrayNode list = Json.array();
            List.of(values).forEach(list::add);
            parent.set(field, list);
        }
    }

    /** Returns the object in a field, creating it if it is absent. */
    public static ObjectNode ensureObject(ObjectNode parent, String field) {
        if (parent.get(field) instanceof ObjectNode object) {
            return object;
        }
        ObjectNode created = Json.object();
        parent.set(field, created);
        return created;
    }

    /** Returns the object in a field, or null if there is none. */
    public static @Nullable ObjectNode objectOrNull(@Nullable ObjectNode parent, String field) {
        return parent != null && parent.get(field) instanceof ObjectNode object ? object : null;
    }

    /** Returns the objects in a list field. */
    public static List<ObjectNode> objectsInList(@Nullable JsonNode parent, String field) {
        List<ObjectNode> all = new ArrayList<>();
        if (parent != null && parent.get(field) instanceof ArrayNode list) {
            list.forEach(each -> {
                if (each instanceof ObjectNode object) {
                    all.add(object);
                }
            });
        }
        return all;
    }

    /** Copies a field from another object, or removes it if that object does not have it. */
    public static void copyField(String field, ObjectNode object, @Nullable ObjectNode source) {
        JsonNode retained = source == null ? null : source.get(field);
        if (retained == null) {
            object.remove(field);
        } else {
            object.set(field, retained);
        }
    }

    private static boolean isAbsent(@Nullable JsonNode node) {
        return node == null || node.isNull();
    }

    private static boolean isEmpty(@Nullable JsonNode node) {
        return node == null
                || node.isNull()
                || (node.isString() && node.stringValue().isEmpty());
    }
}
