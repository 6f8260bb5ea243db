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

    public static void text(ObjectNode at, String field, String value) {
        if (empty(at.get(field))) {
            at.put(field, value);
        }
    }

    /** Like {@link #text}, for a Go pointer field, in which an empty string counts as set. */
    public static void pointer(ObjectNode at, String field, String value) {
        if (absent(at.get(field))) {
            at.put(field, value);
        }
    }

    public static void number(ObjectNode at, String field, int value) {
        if (absent(at.get(field))) {
            at.put(field, value);
        }
    }

    /** Like {@link #number}, but 0 also counts as absent. */
    public static void positive(ObjectNode at, String field, int value) {
        JsonNode now = at.get(field);
        if (absent(now) || (now.isNumber() && now.longValue() == 0)) {
            at.put(field, value);
        }
    }

    public static void flag(ObjectNode at, String field, boolean value) {
        if (absent(at.get(field))) {
            at.put(field, value);
        }
    }

    public static void texts(ObjectNode at, String field, String... values) {
        JsonNode now = at.get(field);
        if (absent(now) || now.isEmpty()) {
            ArrayNode list = Json.array();
            List.of(values).forEach(list::add);
            at.set(field, list);
        }
    }

    /** Returns the object in a field, creating it if it is absent. */
    public static ObjectNode object(ObjectNode at, String field) {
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

    private static boolean absent(@Nullable JsonNode node) {
        return node == null || node.isNull();
    }

    private static boolean empty(@Nullable JsonNode node) {
        return node == null
                || node.isNull()
                || (node.isString() && node.stringValue().isEmpty());
    }
}
