package io.davit.kinds.codec;

import io.davit.kinds.type.Field;
import io.davit.kinds.type.GoType;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.davit.model.json.Json;
import io.davit.model.json.Unicode;
import io.davit.model.quantity.Quantity;
import io.davit.model.quantity.QuantityFormatException;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Decodes JSON tokens into the tree that Go would serialize after unmarshaling the same JSON into a struct. An instance
 * decodes one body.
 *
 * <p>After a type mismatch, decoding continues, and the first mismatch is reported. An invalid value with a custom
 * format, such as a time or quantity, aborts decoding and takes precedence.
 */
final class TypedReader {

    private static final int MAX_STRICT_ERRORS = 100;

    private final JsonParser parser;
    private final Set<String> strictErrors = new LinkedHashSet<>();
    private boolean suppressStrictErrors;
    private final StringBuilder path = new StringBuilder();
    private final List<String> fieldStack = new ArrayList<>();
    private @Nullable StructType currentStruct;
    private @Nullable DecodingError typeError;

    TypedReader(JsonParser parser) {
        this(parser, "");
    }

    /**
     * @param basePath the path of the value in error messages; empty for an entire body
     */
    TypedReader(JsonParser parser, String basePath) {
        this.parser = parser;
        path.append(basePath);
    }

    /** Reads the value at the parser's current token. */
    ObjectNode read(StructType type) {
        JsonNode value = readValue(type, null);
        return value instanceof ObjectNode object ? object : (ObjectNode) ZeroValues.ofType(type);
    }

    /** Checks that a nested value can be decoded. */
    void validate(GoType type) {
        readValue(type, null);
    }

    /** Returns the first type mismatch, or null if there was none. */
    @Nullable
    DecodingError typeError() {
        return typeError;
    }

    List<String> strictErrors() {
        return new ArrayList<>(strictErrors);
    }

    /**
     * Decodes a value; returns null for the zero value. {@code existing} is the value of an earlier duplicate of this
     * field.
     */
    private @Nullable JsonNode readValue(GoType type, @Nullable JsonNode existing) {
        JsonToken token = parser.currentToken();
        return switch (type) {
            case GoType.Pointer pointer -> {
                if (token == JsonToken.VALUE_NULL) {
                    yield null;
                }
                JsonNode value = readValue(pointer.target(), existing);
                yield value == null ? ZeroValues.ofPointerTarget(pointer.target()) : value;
            }
            case GoType.Basic basic -> token == JsonToken.VALUE_NULL ? existing : readBasic(basic, token);
            case StructType struct -> readStruct(struct, token, existing);
            case GoType.ListOf list -> readList(list, token);
            case GoType.MapOf map -> readMap(map, token, existing);
            case GoType.Bytes bytes -> readBytes(bytes, token);
            case GoType.Custom custom -> readCustom(custom, token, existing);
            case GoType.Any ignored -> token == JsonToken.VALUE_NULL ? null : parser.readValueAsTree();
        };
    }

    private @Nullable JsonNode readBasic(GoType.Basic type, JsonToken token) {
        return switch (type.primitive()) {
            case STRING -> {
                if (token != JsonToken.VALUE_STRING) {
                    yield recordTypeMismatch(type, token);
                }
                String text = Unicode.text(parser.getString());
                yield text.isEmpty() ? null : StringNode.valueOf(text);
            }
            case BOOL ->
                switch (token) {
                    case VALUE_TRUE -> BooleanNode.TRUE;
                    case VALUE_FALSE -> null;
                    default -> recordTypeMismatch(type, token);
                };
            case INT32, INT64 -> readInteger(type, token);
            case FLOAT64 -> {
                if (!token.isNumeric()) {
                    yield recordTypeMismatch(type, token);
                }
                double number = parser.getDoubleValue();
                if (!Double.isFinite(number)) {
                    yield recordNumberMismatch(type);
                }
                yield number == 0 ? null : numberNode(number);
            }
        };
    }

    private static JsonNode numberNode(double number) {
        if (number == Math.rint(number) && Math.abs(number) < 1e15) {
            return integerNode((long) number);
        }
        return Json.mapper().getNodeFactory().numberNode(number);
    }

    /** Returns the node that parsing this integer from JSON would produce. */
    private static JsonNode integerNode(long value) {
        return value == (int) value ? IntNode.valueOf((int) value) : LongNode.valueOf(value);
    }

    private @Nullable JsonNode readInteger(GoType.Basic type, JsonToken token) {
        if (token == JsonToken.VALUE_NUMBER_FLOAT) {
            return recordNumberMismatch(type);
        }
        if (token != JsonToken.VALUE_NUMBER_INT) {
            return recordTypeMismatch(type, token);
        }
        BigInteger big =
                parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER ? parser.getBigIntegerValue() : null;
        if (big != null && big.bitLength() > 63) {
            return recordNumberMismatch(type);
        }
        long value = big == null ? parser.getLongValue() : big.longValue();
        if (type.primitive() == GoType.Primitive.INT32 && value != (int) value) {
            return recordNumberMismatch(type);
        }
        return value == 0 ? null : integerNode(value);
    }

    private @Nullable JsonNode readStruct(StructType type, JsonToken token, @Nullable JsonNode existing) {
        if (token == JsonToken.VALUE_NULL) {
            return existing;
        }
        if (token != JsonToken.START_OBJECT) {
            return recordTypeMismatch(type, token);
        }
        List<Field> fields = type.fields();
        @Nullable JsonNode[] values = new JsonNode[fields.size()];
        boolean[] seen = new boolean[values.length];
        if (existing instanceof ObjectNode object) {
            for (int i = 0; i < values.length; i++) {
                values[i] = object.get(fields.get(i).name());
            }
        }
        StructType outer = currentStruct;
        currentStruct = type;
        int length = path.length();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            path.append(length == 0 ? "" : ".").append(name);
            int index = type.indexOf(name);
            if (index < 0) {
                recordStrictError("unknown field");
                parser.skipChildren();
            } else {
                if (seen[index]) {
                    recordStrictError("duplicate field");
                }
                seen[index] = true;
                int above = fieldStack.size();
                fieldStack.addAll(type.enclosingStructs(index));
                fieldStack.add(name);
                JsonNode before = values[index];
                values[index] = readValue(fields.get(index).type(), before != null && before.isNull() ? null : before);
                fieldStack.subList(above, fieldStack.size()).clear();
            }
            path.setLength(length);
        }
        currentStruct = outer;
        return toObject(fields, values);
    }

    /**
     * Preserves empty lists and maps, because messages and some validations distinguish them from nil. They become nil
     * when stored.
     */
    private static ObjectNode toObject(List<Field> fields, @Nullable JsonNode[] values) {
        ObjectNode object = Json.object();
        for (int i = 0; i < values.length; i++) {
            Field field = fields.get(i);
            JsonNode value = values[i] == null ? ZeroValues.ofField(field) : values[i];
            if (value != null) {
                object.set(field.name(), value);
            }
        }
        return object;
    }

    private @Nullable JsonNode readList(GoType.ListOf type, JsonToken token) {
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        if (token != JsonToken.START_ARRAY) {
            return recordTypeMismatch(type, token);
        }
        ArrayNode array = Json.array();
        int length = path.length();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            path.append('[').append(array.size()).append(']');
            JsonNode element = readValue(type.element(), null);
            array.add(element == null ? ZeroValues.ofElement(type.element()) : element);
            path.setLength(length);
        }
        return array;
    }

    private @Nullable JsonNode readMap(GoType.MapOf type, JsonToken token, @Nullable JsonNode existing) {
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        if (token != JsonToken.START_OBJECT) {
            return recordTypeMismatch(type, token);
        }
        ObjectNode object = existing instanceof ObjectNode before ? before : Json.object();
        Set<String> seen = new LinkedHashSet<>();
        int length = path.length();
        String last = "";
        boolean sorted = object.isEmpty();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = Unicode.text(parser.currentName());
            parser.nextToken();
            path.append(length == 0 ? "" : ".").append(name);
            if (!seen.add(name)) {
                recordStrictError("duplicate field");
            }
            JsonNode element = readValue(type.value(), null);
            object.set(name, element == null ? ZeroValues.ofElement(type.value()) : element);
            sorted &= last.compareTo(name) <= 0;
            last = name;
            path.setLength(length);
        }
        return sorted ? object : withSortedKeys(object);
    }

    /** Sorts a map by key, as Go does when serializing. */
    private static ObjectNode withSortedKeys(ObjectNode object) {
        TreeMap<String, JsonNode> ordered = new TreeMap<>();
        object.properties().forEach(member -> ordered.put(member.getKey(), member.getValue()));
        ObjectNode sorted = Json.object();
        ordered.forEach(sorted::set);
        return sorted;
    }

    private @Nullable JsonNode readBytes(GoType.Bytes type, JsonToken token) {
        return switch (token) {
            case VALUE_NULL -> null;
            case VALUE_STRING -> {
                String text = parser.getString();
                String canonical = GoBase64.canonicalize(text);
                if (canonical == null) {
                    recordError(new DecodingError.Malformed(GoBase64.findDecodingError(text)));
                    yield null;
                }
                yield StringNode.valueOf(canonical);
            }
            case START_ARRAY -> readByteList();
            default -> recordTypeMismatch(type, token);
        };
    }

    /** Decodes bytes that are given as a list of numbers. */
    private @Nullable JsonNode readByteList() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        GoType.Basic each = new GoType.Basic(GoType.Primitive.INT32, "uint8");
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            JsonToken token = parser.currentToken();
            JsonNode number = token == JsonToken.VALUE_NULL ? null : readBasic(each, token);
            int value = number == null ? 0 : number.asInt(0);
            if (value < 0 || value > 255) {
                recordNumberMismatch(each);
            }
            bytes.write(value);
        }
        return bytes.size() == 0 ? null : StringNode.valueOf(Base64.getEncoder().encodeToString(bytes.toByteArray()));
    }

    private @Nullable JsonNode readCustom(GoType.Custom type, JsonToken token, @Nullable JsonNode existing) {
        return switch (type.encoding()) {
            case TIME -> readTime(token, false);
            case MICRO_TIME -> readTime(token, true);
            case QUANTITY -> readQuantity(token);
            case INT_OR_STRING -> readIntOrString(token);
            case RAW_EXTENSION, FIELDS_V1, JSON -> token == JsonToken.VALUE_NULL ? existing : parser.readValueAsTree();
            case SCHEMA_OR_ARRAY, SCHEMA_OR_BOOL, SCHEMA_OR_STRINGS -> readSchemaUnion(type.encoding(), token);
        };
    }

    private @Nullable JsonNode readTime(JsonToken token, boolean micro) {
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        if (token != JsonToken.VALUE_STRING) {
            throw new DecodingException(wrongTypeError(tokenName(token), "string"));
        }
        String time = GoTime.normalize(parser.getString(), micro);
        return time == null ? null : StringNode.valueOf(time);
    }

    private @Nullable JsonNode readQuantity(JsonToken token) {
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        String text = switch (token) {
            case VALUE_STRING, VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getString();
            case VALUE_TRUE -> "true";
            case VALUE_FALSE -> "false";
            default -> "{";
        };
        try {
            return StringNode.valueOf(Quantity.parse(text).toString());
        } catch (QuantityFormatException e) {
            throw new DecodingException(e.message());
        }
    }

    private @Nullable JsonNode readIntOrString(JsonToken token) {
        if (token == JsonToken.VALUE_STRING) {
            return StringNode.valueOf(Unicode.text(parser.getString()));
        }
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        if (token == JsonToken.VALUE_NUMBER_INT) {
            GoType.Basic int32 = new GoType.Basic(GoType.Primitive.INT32, "int32");
            JsonNode number = readInteger(int32, token);
            return number == null ? IntNode.valueOf(0) : number;
        }
        throw new DecodingException(
                wrongTypeError(token.isNumeric() ? "number " + parser.getString() : tokenName(token), "int32"));
    }

    private @Nullable JsonNode readSchemaUnion(GoType.CustomEncoding encoding, JsonToken token) {
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        StructType schema = TypeTable.get()
                .requireStruct("io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps");
        if (token == JsonToken.START_OBJECT) {
            // Go uses a custom unmarshaler for these, which does not report unknown fields.
            boolean outer = suppressStrictErrors;
            suppressStrictErrors = true;
            JsonNode value = readValue(schema, null);
            suppressStrictErrors = outer;
            return value;
        }
        return switch (encoding) {
            case SCHEMA_OR_BOOL -> {
                if (!token.isBoolean()) {
                    throw new DecodingException("boolean or JSON schema expected");
                }
                yield BooleanNode.valueOf(token == JsonToken.VALUE_TRUE);
            }
            case SCHEMA_OR_STRINGS -> {
                if (token != JsonToken.START_ARRAY) {
                    throw new DecodingException("string array or JSON schema expected");
                }
                yield readElements(new GoType.Basic(GoType.Primitive.STRING, "string"));
            }
            default -> token == JsonToken.START_ARRAY ? readElements(schema) : skipValue();
        };
    }

    private ArrayNode readElements(GoType type) {
        ArrayNode array = Json.array();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            JsonNode element = readValue(type, null);
            array.add(element == null ? ZeroValues.ofElement(type) : element);
        }
        return array;
    }

    private @Nullable JsonNode skipValue() {
        parser.skipChildren();
        return null;
    }

    private @Nullable JsonNode recordTypeMismatch(GoType type, JsonToken token) {
        recordError(wrongTypeError(tokenName(token), type.displayName()));
        parser.skipChildren();
        return null;
    }

    private @Nullable JsonNode recordNumberMismatch(GoType type) {
        recordError(wrongTypeError("number " + parser.getString(), type.displayName()));
        return null;
    }

    private void recordError(DecodingError problem) {
        if (typeError == null) {
            typeError = problem;
        }
    }

    private DecodingError wrongTypeError(String found, String type) {
        StructType owner = currentStruct;
        String location = owner == null ? "" : owner.simpleName() + "." + String.join(".", fieldStack);
        return new DecodingError.WrongType(found, location, type);
    }

    private static String tokenName(JsonToken token) {
        return switch (token) {
            case VALUE_STRING -> "string";
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "number";
            case VALUE_TRUE, VALUE_FALSE -> "bool";
            case START_ARRAY -> "array";
            default -> "object";
        };
    }

    private void recordStrictError(String description) {
        if (!suppressStrictErrors && strictErrors.size() < MAX_STRICT_ERRORS) {
            strictErrors.add(description + " \"" + path + "\"");
        }
    }
}
