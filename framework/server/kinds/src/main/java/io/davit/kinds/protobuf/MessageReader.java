package io.davit.kinds.protobuf;

import io.davit.kinds.codec.ZeroValues;
import io.davit.kinds.type.Field;
import io.davit.kinds.type.GoType;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.quantity.Quantity;
import io.davit.model.quantity.QuantityFormatException;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Decodes protobuf messages into the trees that Go would serialize as JSON. The depth and the number of values are
 * limited.
 */
final class MessageReader {

    private static final int MAX_DEPTH = 200;
    private static final int MAX_VALUES = 1_000_000;
    private static final String JSON_SCHEMA_PROPS_DEFINITION =
            "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps";

    private int depth;
    private int valueCount;

    ObjectNode read(StructType type, WireReader in) throws MalformedProtobufException {
        if (++depth > MAX_DEPTH) {
            throw new MalformedProtobufException("proto: message is nested too deep");
        }
        @Nullable JsonNode[] slots = new JsonNode[type.fields().size()];
        readInto(slots, 0, type, in);
        depth--;
        return toObject(type.fields(), slots);
    }

    /** An inlined struct is a nested message in protobuf, but its fields belong to the parent in JSON. */
    private void readInto(@Nullable JsonNode[] slots, int offset, StructType type, WireReader in)
            throws MalformedProtobufException {
        while (!in.isAtEnd()) {
            int number = in.readTag();
            int slot = offset;
            Field found = null;
            for (Field field : type.declaredFields()) {
                if (field.protobufNumber() == number) {
                    found = field;
                    break;
                }
                slot += field.isInline() && field.type() instanceof StructType inlined
                        ? inlined.fields().size()
                        : 1;
            }
            if (found == null) {
                in.skipField();
            } else if (found.isInline() && found.type() instanceof StructType inlined) {
                readInto(slots, slot, inlined, readNested(in));
            } else {
                slots[slot] = readValue(found.type(), in, slots[slot]);
            }
        }
    }

    private static ObjectNode toObject(List<Field> fields, @Nullable JsonNode[] slots) {
        ObjectNode object = Json.object();
        for (int i = 0; i < slots.length; i++) {
            JsonNode value = slots[i] == null ? ZeroValues.ofField(fields.get(i)) : slots[i];
            if (value != null) {
                object.set(fields.get(i).name(), value);
            }
        }
        return object;
    }

    /**
     * Decodes a value; returns null for the zero value. {@code existingValue} holds the earlier occurrences of a
     * repeated field.
     */
    private @Nullable JsonNode readValue(GoType type, WireReader in, @Nullable JsonNode existingValue)
            throws MalformedProtobufException {
        if (++valueCount > MAX_VALUES) {
            throw new MalformedProtobufException("proto: message has too many values");
        }
        return switch (type) {
            case GoType.Pointer pointer -> {
                JsonNode value = readValue(pointer.target(), in, existingValue);
                yield value == null ? ZeroValues.ofPointerTarget(pointer.target()) : value;
            }
            case GoType.Basic basic -> readBasic(basic.primitive(), in);
            case GoType.Bytes ignored -> {
                byte[] bytes = readBytes(in);
                yield StringNode.valueOf(Base64.getEncoder().encodeToString(bytes));
            }
            case StructType struct -> read(struct, readNested(in));
            case GoType.ListOf list ->
                list.isWrappedInMessage() ? readStrings(readNested(in)) : readList(list.element(), in, existingValue);
            case GoType.MapOf map -> readMap(map, readNested(in), existingValue);
            case GoType.Custom custom -> readCustom(custom.encoding(), readNested(in));
            case GoType.Any ignored -> throw new MalformedProtobufException("proto: a value of any type");
        };
    }

    private static @Nullable JsonNode readBasic(GoType.Primitive primitive, WireReader in)
            throws MalformedProtobufException {
        return switch (primitive) {
            case STRING -> {
                expectWireType(in, WireReader.WIRE_TYPE_BYTES);
                String text = in.readString();
                yield text.isEmpty() ? null : StringNode.valueOf(text);
            }
            case BOOL -> readVarint(in) != 0 ? BooleanNode.TRUE : null;
            case INT32 -> {
                int value = (int) readVarint(in);
                yield value == 0 ? null : IntNode.valueOf(value);
            }
            case INT64 -> {
                long value = readVarint(in);
                yield value == 0 ? null : integerNode(value);
            }
            case FLOAT64 -> {
                expectWireType(in, WireReader.WIRE_TYPE_FIXED64);
                double value = Double.longBitsToDouble(in.readFixed64());
                if (!Double.isFinite(value)) {
                    throw new MalformedProtobufException("json: unsupported value: " + value);
                }
                yield value == 0 ? null : numberNode(value);
            }
        };
    }

    private static JsonNode integerNode(long value) {
        return value == (int) value ? IntNode.valueOf((int) value) : LongNode.valueOf(value);
    }

    private static JsonNode numberNode(double value) {
        boolean isIntegral = value == Math.rint(value) && Math.abs(value) < 1e15;
        return isIntegral
                ? integerNode((long) value)
                : Json.mapper().getNodeFactory().numberNode(value);
    }

    private JsonNode readList(GoType element, WireReader in, @Nullable JsonNode existingValue)
            throws MalformedProtobufException {
        ArrayNode array = existingValue instanceof ArrayNode existing ? existing : Json.array();
        boolean number = element instanceof GoType.Basic basic && basic.primitive() != GoType.Primitive.STRING;
        if (number && in.wireType() == WireReader.WIRE_TYPE_BYTES) {
            WireReader packed = in.readNested();
            while (!packed.isAtEnd()) {
                JsonNode value = readValue(element, packed, null);
                array.add(value == null ? ZeroValues.ofElement(element) : value);
            }
            return array;
        }
        JsonNode value = readValue(element, in, null);
        return array.add(value == null ? ZeroValues.ofElement(element) : value);
    }

    private static JsonNode readStrings(WireReader in) throws MalformedProtobufException {
        ArrayNode array = Json.array();
        while (!in.isAtEnd()) {
            if (in.readTag() == 1) {
                expectWireType(in, WireReader.WIRE_TYPE_BYTES);
                array.add(in.readString());
            } else {
                in.skipField();
            }
        }
        return array;
    }

    private JsonNode readMap(GoType.MapOf type, WireReader entry, @Nullable JsonNode existingValue)
            throws MalformedProtobufException {
        ObjectNode object = existingValue instanceof ObjectNode existing ? existing : Json.object();
        String key = "";
        JsonNode value = null;
        while (!entry.isAtEnd()) {
            switch (entry.readTag()) {
                case 1 -> {
                    expectWireType(entry, WireReader.WIRE_TYPE_BYTES);
                    key = entry.readString();
                }
                case 2 -> value = readValue(type.value(), entry, null);
                default -> entry.skipField();
            }
        }
        object.set(key, value == null ? ZeroValues.ofElement(type.value()) : value);
        return object;
    }

    private @Nullable JsonNode readCustom(GoType.CustomEncoding encoding, WireReader in)
            throws MalformedProtobufException {
        return switch (encoding) {
            case TIME -> ProtobufTimestamps.read(in, false);
            case MICRO_TIME -> ProtobufTimestamps.read(in, true);
            case QUANTITY -> readQuantity(in);
            case INT_OR_STRING -> readIntOrString(in);
            case RAW_EXTENSION, FIELDS_V1, JSON -> readRawExtension(in);
            case SCHEMA_OR_ARRAY, SCHEMA_OR_STRINGS -> readSchemaOrList(encoding, in);
            case SCHEMA_OR_BOOL -> readSchemaOrBool(in);
        };
    }

    private static JsonNode readQuantity(WireReader in) throws MalformedProtobufException {
        String text = "0";
        while (!in.isAtEnd()) {
            if (in.readTag() == 1) {
                expectWireType(in, WireReader.WIRE_TYPE_BYTES);
                text = in.readString();
            } else {
                in.skipField();
            }
        }
        try {
            return StringNode.valueOf(
                    text.isEmpty() ? "0" : Quantity.parse(text).toString());
        } catch (QuantityFormatException e) {
            throw new MalformedProtobufException(e.message());
        }
    }

    private static JsonNode readIntOrString(WireReader in) throws MalformedProtobufException {
        long type = 0;
        int number = 0;
        String text = "";
        while (!in.isAtEnd()) {
            switch (in.readTag()) {
                case 1 -> type = readVarint(in);
                case 2 -> number = (int) readVarint(in);
                case 3 -> {
                    expectWireType(in, WireReader.WIRE_TYPE_BYTES);
                    text = in.readString();
                }
                default -> in.skipField();
            }
        }
        return type == 1 ? StringNode.valueOf(text) : IntNode.valueOf(number);
    }

    /** Decodes a raw extension, which holds either JSON or an object in a protobuf envelope. */
    private @Nullable JsonNode readRawExtension(WireReader in) throws MalformedProtobufException {
        byte[] bytes = new byte[0];
        while (!in.isAtEnd()) {
            if (in.readTag() == 1) {
                bytes = readBytes(in);
            } else {
                in.skipField();
            }
        }
        if (bytes.length == 0) {
            return null;
        }
        if (Envelope.hasPrefix(bytes)) {
            Envelope envelope = Envelope.read(bytes);
            StructType type = TypeTable.get().findByKind(envelope.groupVersionKind());
            if (type == null) {
                throw new MalformedProtobufException("unknown kind " + envelope.groupVersionKind());
            }
            return envelope.decodeObject(this, type);
        }
        try {
            return Json.parse(bytes);
        } catch (ApiException e) {
            throw new MalformedProtobufException(e.message());
        }
    }

    private @Nullable JsonNode readSchemaOrList(GoType.CustomEncoding encoding, WireReader in)
            throws MalformedProtobufException {
        StructType schema = TypeTable.get().requireStruct(JSON_SCHEMA_PROPS_DEFINITION);
        JsonNode single = null;
        ArrayNode schemaList = null;
        while (!in.isAtEnd()) {
            int number = in.readTag();
            if (number == 1) {
                single = read(schema, readNested(in));
            } else if (number == 2) {
                schemaList = schemaList == null ? Json.array() : schemaList;
                if (encoding == GoType.CustomEncoding.SCHEMA_OR_ARRAY) {
                    schemaList.add(read(schema, readNested(in)));
                } else {
                    expectWireType(in, WireReader.WIRE_TYPE_BYTES);
                    schemaList.add(in.readString());
                }
            } else {
                in.skipField();
            }
        }
        boolean listFirst = encoding == GoType.CustomEncoding.SCHEMA_OR_ARRAY || single == null;
        return schemaList != null && listFirst ? schemaList : single;
    }

    private JsonNode readSchemaOrBool(WireReader in) throws MalformedProtobufException {
        boolean allows = false;
        JsonNode schema = null;
        while (!in.isAtEnd()) {
            switch (in.readTag()) {
                case 1 -> allows = readVarint(in) != 0;
                case 2 -> schema = read(TypeTable.get().requireStruct(JSON_SCHEMA_PROPS_DEFINITION), readNested(in));
                default -> in.skipField();
            }
        }
        return schema == null ? BooleanNode.valueOf(allows) : schema;
    }

    private static WireReader readNested(WireReader in) throws MalformedProtobufException {
        expectWireType(in, WireReader.WIRE_TYPE_BYTES);
        return in.readNested();
    }

    private static byte[] readBytes(WireReader in) throws MalformedProtobufException {
        expectWireType(in, WireReader.WIRE_TYPE_BYTES);
        return in.readBytes();
    }

    private static long readVarint(WireReader in) throws MalformedProtobufException {
        return in.readVarint();
    }

    private static void expectWireType(WireReader in, int wireType) throws MalformedProtobufException {
        if (in.wireType() != wireType) {
            throw new MalformedProtobufException("proto: wrong wireType = " + in.wireType());
        }
    }
}
