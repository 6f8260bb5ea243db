package io.davit.kinds.codec;

import io.davit.kinds.type.Field;
import io.davit.kinds.type.GoType;
import io.davit.kinds.type.StructType;
import io.davit.model.json.Json;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The JSON forms of Go's zero values. */
public final class ZeroValues {

    private ZeroValues() {}

    /** Returns the JSON of a field with the zero value, or null if the field is omitted. */
    public static @Nullable JsonNode ofField(Field field) {
        return field.isSerializedWhenEmpty() ? ofType(field.type()) : null;
    }

    /** Returns the JSON of a type's zero value. */
    static JsonNode ofType(GoType type) {
        return switch (type) {
            case GoType.Basic basic ->
                switch (basic.primitive()) {
                    case BOOL -> BooleanNode.FALSE;
                    case STRING -> StringNode.valueOf("");
                    case INT32, INT64, FLOAT64 -> IntNode.valueOf(0);
                };
            case GoType.Bytes ignored -> NullNode.getInstance();
            case GoType.ListOf ignored -> NullNode.getInstance();
            case GoType.MapOf ignored -> NullNode.getInstance();
            case GoType.Pointer ignored -> NullNode.getInstance();
            case GoType.Any ignored -> NullNode.getInstance();
            case StructType struct -> ofStruct(struct);
            case GoType.Custom custom ->
                switch (custom.encoding()) {
                    case QUANTITY -> StringNode.valueOf("0");
                    case INT_OR_STRING -> IntNode.valueOf(0);
                    case SCHEMA_OR_BOOL -> BooleanNode.FALSE;
                    default -> NullNode.getInstance();
                };
        };
    }

    /**
     * Returns the JSON of a zero-valued list or map element, after bytes and pointers have made a round trip through
     * storage.
     */
    public static JsonNode ofElement(GoType type) {
        return type instanceof GoType.Bytes ? StringNode.valueOf("") : ofType(type);
    }

    /** Returns the JSON of a pointer to a zero value. */
    public static JsonNode ofPointerTarget(GoType type) {
        return switch (type) {
            case GoType.ListOf ignored -> Json.array();
            case GoType.MapOf ignored -> Json.object();
            case GoType.Bytes ignored -> StringNode.valueOf("");
            default -> ofType(type);
        };
    }

    private static ObjectNode ofStruct(StructType type) {
        ObjectNode object = Json.object();
        for (Field field : type.fields()) {
            JsonNode zero = ofField(field);
            if (zero != null) {
                object.set(field.name(), zero);
            }
        }
        return object;
    }
}
