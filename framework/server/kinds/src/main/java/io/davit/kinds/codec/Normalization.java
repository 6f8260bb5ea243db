package io.davit.kinds.codec;

import io.davit.kinds.type.Field;
import io.davit.kinds.type.GoType;
import io.davit.kinds.type.StructType;
import io.davit.model.json.Json;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Normalizes a modified object to the form in which Go serializes its struct: empty {@code omitempty} fields are
 * removed, and other missing fields are added. Field types are not checked.
 */
enum Normalization {
    /** The form of a stored object, in which empty lists and maps are nil. */
    STORED,
    /**
     * The form of an object before it is stored, used to find the fields that it changes. An empty list without {@code
     * omitempty} stays a list instead of becoming null. Inside atomic lists, an empty list or map differs from an
     * absent one.
     */
    UNSTORED,
    /** The form inside an atomic list of an object that is not stored yet. */
    IN_ATOMIC_LIST;

    void normalize(ObjectNode object, StructType type) {
        int remainingCount = object.size();
        for (Field field : type.fields()) {
            JsonNode value = remainingCount == 0 ? null : object.get(field.name());
            remainingCount -= value == null ? 0 : 1;
            if (value == null || isEmpty(value, field.type())) {
                normalizeEmptyField(object, field, value);
            } else {
                Normalization childNormalization =
                        this == UNSTORED && value.isArray() && isAtomicList(field) ? IN_ATOMIC_LIST : this;
                childNormalization.normalizeChildren(value, field.type());
            }
        }
    }

    private static boolean isAtomicList(Field field) {
        String listType = field.attributes().path("listType").asString("");
        return !listType.equals("map") && !listType.equals("set");
    }

    /** Returns the object with its fields in the order of the Go struct. */
    static ObjectNode orderFields(ObjectNode object, StructType type) {
        ObjectNode result = Json.object();
        for (Field field : type.fields()) {
            JsonNode value = object.get(field.name());
            if (value != null) {
                result.set(field.name(), orderNestedFields(value, field.type()));
            }
        }
        object.properties().forEach(member -> {
            if (!result.has(member.getKey())) {
                result.set(member.getKey(), member.getValue());
            }
        });
        return result;
    }

    private static JsonNode orderNestedFields(JsonNode value, GoType type) {
        return switch (type) {
            case StructType struct when value instanceof ObjectNode object -> orderFields(object, struct);
            case GoType.Pointer pointer -> orderNestedFields(value, pointer.target());
            case GoType.ListOf list
            when value instanceof ArrayNode array -> {
                ArrayNode result = Json.array();
                array.forEach(element -> result.add(orderNestedFields(element, list.element())));
                yield result;
            }
            case GoType.MapOf map
            when value instanceof ObjectNode object -> {
                ObjectNode result = Json.object();
                object.propertyNames().stream()
                        .sorted()
                        .forEach(name -> result.set(name, orderNestedFields(object.path(name), map.value())));
                yield result;
            }
            default -> value;
        };
    }

    private void normalizeEmptyField(ObjectNode object, Field field, @Nullable JsonNode value) {
        JsonNode zero = ZeroValues.ofField(field);
        boolean retained = this == IN_ATOMIC_LIST || (this == UNSTORED && zero != null);
        if (retained && value != null && value.isContainer()) {
            return;
        }
        if (zero != null) {
            object.set(field.name(), zero);
        } else if (value != null) {
            object.remove(field.name());
        }
    }

    private void normalizeChildren(JsonNode value, GoType type) {
        switch (type) {
            case StructType struct when value instanceof ObjectNode object -> normalize(object, struct);
            case GoType.Pointer pointer -> normalizeChildren(value, pointer.target());
            case GoType.ListOf list
            when containsStructs(list.element()) && value instanceof ArrayNode array ->
                array.forEach(element -> normalizeChildren(element, list.element()));
            case GoType.MapOf map
            when containsStructs(map.value()) && value instanceof ObjectNode object ->
                object.values().forEach(element -> normalizeChildren(element, map.value()));
            default -> {}
        }
    }

    private static boolean containsStructs(GoType type) {
        return switch (type) {
            case StructType ignored -> true;
            case GoType.Pointer pointer -> containsStructs(pointer.target());
            case GoType.ListOf list -> containsStructs(list.element());
            case GoType.MapOf map -> containsStructs(map.value());
            default -> false;
        };
    }

    /** Returns whether the value is empty in the sense of Go's {@code omitempty}. */
    private static boolean isEmpty(JsonNode value, GoType type) {
        if (value.isNull()) {
            return true;
        }
        return switch (type) {
            case GoType.Basic ignored ->
                value.isString()
                        ? value.stringValue().isEmpty()
                        : value.isBoolean() ? !value.booleanValue() : value.isNumber() && value.doubleValue() == 0;
            case GoType.Bytes ignored -> value.isString() && value.stringValue().isEmpty();
            case GoType.ListOf ignored -> value.isEmpty();
            case GoType.MapOf ignored -> value.isEmpty();
            default -> false;
        };
    }
}
