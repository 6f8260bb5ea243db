package io.davit.cel;

import io.davit.cel.value.Failure;
import io.davit.cel.value.Null;
import io.davit.cel.value.Times;
import io.davit.cel.value.Unsigned;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts JSON to CEL values lazily, one level at a time. */
public final class JsonValues {

    private JsonValues() {}

    /** Converts JSON without a schema. Numbers without a fraction are ints. */
    public static Object plain(@Nullable JsonNode node) {
        return switch (node) {
            case null -> Null.NULL;
            case ObjectNode object -> new TypedMap(object, Type.DYN);
            case ArrayNode array -> new TypedList(array, Type.DYN);
            default -> {
                if (node.isString()) {
                    yield node.stringValue();
                }
                if (node.isBoolean()) {
                    yield node.booleanValue();
                }
                if (node.isIntegralNumber()) {
                    yield node.canConvertToLong() ? (Object) node.longValue() : (Object) node.doubleValue();
                }
                yield node.isNumber() ? (Object) node.doubleValue() : Null.NULL;
            }
        };
    }

    /** Converts JSON to the declared type, or returns a failure if it does not match. */
    public static Object of(@Nullable JsonNode node, Type type) {
        if (node == null || node.isNull()) {
            return type.nullable() || type.kind() == Type.Kind.DYN
                    ? Null.NULL
                    : new Failure("invalid data, got null for schema with nullable=false");
        }
        return switch (type.kind()) {
            case DYN, OPAQUE -> plain(node);
            case OPTIONAL -> java.util.Optional.of(type.element() == null ? plain(node) : of(node, type.element()));
            case INT_OR_STRING ->
                node.isString() || node.isIntegralNumber()
                        ? plain(node)
                        : new Failure("invalid data, expected XIntOrString value to be either a string or integer");
            case STRING -> node.isString() ? node.stringValue() : typeMismatch("string", node);
            case INT ->
                node.isIntegralNumber() && node.canConvertToLong()
                        ? (Object) node.longValue()
                        : typeMismatch("int", node);
            case UINT ->
                node.isIntegralNumber() && node.canConvertToLong()
                        ? new Unsigned(node.longValue())
                        : typeMismatch("int", node);
            case DOUBLE -> node.isNumber() ? (Object) node.doubleValue() : typeMismatch("float", node);
            case BOOL -> node.isBoolean() ? (Object) node.booleanValue() : typeMismatch("bool", node);
            case OBJECT, MAP ->
                node instanceof ObjectNode object
                        ? new TypedMap(object, type)
                        : new Failure("invalid data, expected a map for the provided schema with type=object");
            case LIST ->
                node instanceof ArrayNode array
                        ? new TypedList(array, type)
                        : new Failure("invalid data, expected an array for the provided schema with type=array");
            case TIMESTAMP -> node.isString() ? Times.dateTime(node.stringValue()) : typeMismatch("string", node);
            case DATE -> node.isString() ? Times.date(node.stringValue()) : typeMismatch("string", node);
            case DURATION -> node.isString() ? Times.schemaDuration(node.stringValue()) : typeMismatch("string", node);
            case BYTES -> node.isString() ? Times.bytes(node.stringValue()) : typeMismatch("string", node);
            case NULL -> Null.NULL;
            case HIDDEN -> new PreservedUnknownFields(node);
        };
    }

    private static Failure typeMismatch(String expected, JsonNode node) {
        return new Failure("invalid data, expected " + expected + ", got " + goType(node));
    }

    private static String goType(JsonNode node) {
        return switch (node) {
            case ObjectNode ignored -> "map[string]interface {}";
            case ArrayNode ignored -> "[]interface {}";
            default ->
                node.isString() ? "string" : node.isBoolean() ? "bool" : node.isIntegralNumber() ? "int64" : "float64";
        };
    }
}
