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

    public static void defaultString(ObjectNode at, String field, String value) {
        if (isEmpty(at.get(field))) {
            at.put(field, value);
        }
    }

    /** Like {@link #defaultString}, for a Go pointer field, in which an empty string counts as set. */
    public static void defaultStringPointer(ObjectNode at, String field, String value) {
        if (isAbsent(at.get(field))) {
            at.put(field, value);
        }
    }

    public static void defaultNumber(ObjectNode at, String field, int value) {
        if (isAbsent(at.get(field))) {
            at.put(field, value);
        }
    }

    /** Like {@link #defaultNumber}, but 0 also counts as absent. */
    public static void defaultIfZero(ObjectNode at, String field, int value) {
        JsonNode now = at.get(field);
        if (isAbsent(now) || (now.isNumber() && now.longValue() == 0)) {
            at.put(field, value);
        }
    }

    public static void defaultBoolean(ObjectNode at, String field, boolean value) {
        if (isAbsent(at.get(field))) {
            at.put(field, value);
        }
    }

    public static void defaultStrings(ObjectNode at, String field, String... values) {
        JsonNode now = at.get(field);
        if (isAbsent(now) || now.isEmpty()) {
            ArrayNode list = Json.array();
            List.of(values).forEach(list::add);
            at.set(field, list);
        }
    }

    /** Returns the object in a field, creating it if it is absent. */
    public static ObjectNode ensureObject(ObjectNode at, String field) {
        if (at.get(field) instanceof ObjectNode object) {
            return object;
        }
        ObjectNode created = Json.object();
        at.set(field, created);
        return created;
    }

    /** Returns the object in a field, or null if there is none. */
    public static @Nullable ObjectNode objectOrNull(@Nullable ObjectNode at, String field) {
        return at != null && at.get(field) instanceof ObjectNode object ? object : null;
    }

    /** Returns the objects in a list field. */
    public static List<ObjectNode> objects(@Nullable JsonNode at, String field) {
        List<ObjectNode> all = new ArrayList<>();
        if (at != null && at.get(field) instanceof ArrayNode list) {
            list.forEach(each -> {
                if (each instanceof ObjectNode object) {
                    all.add(object);
                }
            });
        }
        return all;
    }

    /** Copies a field from another object, or removes it if that object does not have it. */
    public static void copyField(String field, ObjectNode object, @Nullable ObjectNode from) {
        JsonNode retained = from == null ? null : from.get(field);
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
