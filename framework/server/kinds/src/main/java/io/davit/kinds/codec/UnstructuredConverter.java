package io.davit.kinds.codec;

import io.davit.kinds.type.Field;
import io.davit.kinds.type.GoType;
import io.davit.kinds.type.StructType;
import io.davit.model.json.Json;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Coerces a tree to a Go type like Kubernetes' unstructured converter, which runs after a strategic merge patch. Fields
 * are visited in struct order, numbers are converted if possible, and errors do not include the field path.
 */
final class UnstructuredConverter {

    private static final class Misfit extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Misfit(String message) {
            super(message, null, false, false);
        }
    }

    private UnstructuredConverter() {}

    /** Coerces the tree in place, and returns the first type mismatch; empty on success. */
    static String problem(ObjectNode tree, StructType type) {
        try {
            struct(tree, type);
            return "";
        } catch (Misfit | DecodingException e) {
            String message = e.getMessage();
            return message == null ? "" : message;
        }
    }

    private static JsonNode value(JsonNode value, GoType type) {
        if (value.isNull()) {
            return value;
        }
        return switch (type) {
            case GoType.Pointer pointer -> value(value, pointer.target());
            case GoType.Basic basic -> basic(value, basic);
            case StructType struct -> {
                if (!(value instanceof ObjectNode object)) {
                    throw new Misfit("cannot restore struct from: " + kind(value));
                }
                struct(object, struct);
                yield object;
            }
            case GoType.ListOf list -> list(value, list);
            case GoType.MapOf map -> map(value, map);
            case GoType.Bytes ignored -> bytes(value);
            case GoType.Custom custom -> custom(value, custom);
            case GoType.Any ignored -> value;
        };
    }

    private static void struct(ObjectNode object, StructType type) {
        for (Field field : type.fields()) {
            JsonNode value = object.get(field.name());
            if (value != null) {
                object.set(field.name(), value(value, field.type()));
            }
        }
    }

    private static JsonNode list(JsonNode value, GoType.ListOf type) {
        if (!(value instanceof ArrayNode array)) {
            throw new Misfit("cannot restore slice from " + kind(value));
        }
        for (int i = 0; i < array.size(); i++) {
            array.set(i, value(array.get(i), type.element()));
        }
        return array;
    }

    private static JsonNode map(JsonNode value, GoType.MapOf type) {
        if (!(value instanceof ObjectNode object)) {
            throw new Misfit("cannot restore map from " + kind(value));
        }
        object.properties().forEach(member -> member.setValue(value(member.getValue(), type.value())));
        return object;
    }

    private static JsonNode bytes(JsonNode value) {
        if (value.isString()) {
            String problem = GoBytes.canonical(value.stringValue()) == null ? GoBytes.problem(value.stringValue()) : "";
            if (!problem.isEmpty()) {
                throw new Misfit("error decoding from json: " + problem);
            }
        } else if (!value.isArray()) {
            throw new Misfit("cannot restore slice from " + kind(value));
        }
        return value;
    }

    /** Types with custom unmarshaling have their own error messages. */
    private static JsonNode custom(JsonNode value, GoType.Custom type) {
        try (JsonParser parser = Json.parser(value)) {
            parser.nextToken();
            TypedReader reader = new TypedReader(parser);
            reader.check(type);
            DecodingError problem = reader.typeError();
            if (problem != null) {
                throw new Misfit(problem.text());
            }
        }
        return value;
    }

    private static JsonNode basic(JsonNode value, GoType.Basic type) {
        return switch (type.primitive()) {
            case STRING -> {
                if (value.isString()) {
                    yield value;
                }
                // Go can convert an integer to a string, so the message for integers differs.
                throw value.isIntegralNumber() ? conversionError("int64", type) : unknown("string");
            }
            case BOOL -> {
                if (value.isBoolean()) {
                    yield value;
                }
                throw unknown("bool");
            }
            case FLOAT64 -> {
                if (value.isNumber()) {
                    yield value;
                }
                throw unknown("float64");
            }
            case INT32 -> {
                long integer = toLong(value, type, "int32");
                yield IntNode.valueOf((int) integer);
            }
            case INT64 -> LongNode.valueOf(toLong(value, type, "int64"));
        };
    }

    private static long toLong(JsonNode value, GoType.Basic type, String kind) {
        if (!value.isNumber()) {
            throw unknown(kind);
        }
        if (!value.isIntegralNumber() && value.doubleValue() != Math.rint(value.doubleValue())) {
            throw conversionError("float64", type);
        }
        return value.isIntegralNumber() ? value.bigIntegerValue().longValue() : (long) value.doubleValue();
    }

    private static Misfit conversionError(String from, GoType.Basic type) {
        return new Misfit("cannot convert " + from + " to " + type.display());
    }

    private static Misfit unknown(String kind) {
        return new Misfit("unrecognized type: " + kind);
    }

    private static String kind(JsonNode value) {
        return switch (value.getNodeType()) {
            case ARRAY -> "slice";
            case STRING -> "string";
            case BOOLEAN -> "bool";
            case NUMBER -> value.isIntegralNumber() ? "int64" : "float64";
            default -> "map";
        };
    }
}
