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
    private static final String SCHEMA = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps";

    private int depth;
    private int valueCount;

    ObjectNode read(StructType type, WireReader in) throws MalformedException {
        if (++depth > MAX_DEPTH) {
            throw new MalformedException("proto: message is nested too deep");
        }
        @Nullable JsonNode[] slots = new JsonNode[type.fields().size()];
        readInto(slots, 0, type, in);
        depth--;
        return toObject(type.fields(), slots);
    }

    /** An inlined struct is a nested message in protobuf, but its fields belong to the parent in JSON. */
    private void readInto(@Nullable JsonNode[] slots, int offset, StructType type, WireReader in)
            throws MalformedException {
        while (!in.isAtEnd()) {
            int number = in.readTag();
            int slot = offset;
            Field found = null;
            for (Field field : type.declaredFields()) {
                if (field.number() == number) {
                    found = field;
                    break;
                }
                slot += field.isInline() && field.type() instanceof StructType inlined
                        ? inlined.fields().size()
                        : 1;
            }
            if (found == null) {
                in.skip();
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
     * Decodes a value; returns null for the zero value. {@code before} holds the earlier occurrences of a repeated
     * field.
     */
    private @Nullable JsonNode readValue(GoType type, WireReader in, @Nullable JsonNode before)
            throws MalformedException {
        if (++valueCount > MAX_VALUES) {
            throw new MalformedException("proto: message has too many values");
        }
        return switch (type) {
            case GoType.Pointer pointer -> {
                JsonNode value = readValue(pointer.target(), in, before);
                yield value == null ? ZeroValues.ofPointerTarget(pointer.target()) : value;
            }
            case GoType.Basic basic -> readBasic(basic.primitive(), in);
            case GoType.Bytes ignored -> {
                byte[] bytes = readBytes(in);
                yield StringNode.valueOf(Base64.getEncoder().encodeToString(bytes));
            }
            case StructType struct -> read(struct, readNested(in));
            case GoType.ListOf list ->
                list.isWrappedInMessage() ? readStrings(readNested(in)) : readList(list.element(), in, before);
            case GoType.MapOf map -> readMap(map, readNested(in), before);
            case GoType.Custom custom -> readCustom(custom.encoding(), readNested(in));
            case GoType.Any ignored -> throw new MalformedException("proto: a value of any type");
        };
    }

    private static @Nullable JsonNode readBasic(GoType.Primitive primitive, WireReader in) throws MalformedException {
        return switch (primitive) {
            case STRING -> {
                expectWireType(in, WireReader.BYTES);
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
                expectWireType(in, WireReader.FIXED64);
                double value = Double.longBitsToDouble(in.readFixed64());
                if (!Double.isFinite(value)) {
                    throw new MalformedException("json: unsupported value: " + value);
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

    private JsonNode readList(GoType element, WireReader in, @Nullable JsonNode before) throws MalformedException {
        ArrayNode array = before instanceof ArrayNode existing ? existing : Json.array();
        boolean number = element instanceof GoType.Basic basic && basic.primitive() != GoType.Primitive.STRING;
        if (number && in.wireType() == WireReader.BYTES) {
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

    private static JsonNode readStrings(WireReader in) throws MalformedException {
        ArrayNode array = Json.array();
        while (!in.isAtEnd()) {
            if (in.readTag() == 1) {
                expectWireType(in, WireReader.BYTES);
                array.add(in.readString());
            } else {
                in.skip();
            }
        }
        return array;
    }

    private JsonNode readMap(GoType.MapOf type, WireReader entry, @Nullable JsonNode before) throws MalformedException {
        ObjectNode object = before instanceof ObjectNode existing ? existing : Json.object();
        String key = "";
        JsonNode value = null;
        while (!entry.isAtEnd()) {
            switch (entry.readTag()) {
                case 1 -> {
                    expectWireType(entry, WireReader.BYTES);
                    key = entry.readString();
                }
                case 2 -> value = readValue(type.value(), entry, null);
                default -> entry.skip();
            }
        }
        object.set(key, value == null ? ZeroValues.ofElement(type.value()) : value);
        return object;
    }

    private @Nullable JsonNode readCustom(GoType.CustomEncoding form, WireReader in) throws MalformedException {
        return switch (form) {
            case TIME -> Times.read(in, false);
            case MICRO_TIME -> Times.read(in, true);
            case QUANTITY -> readQuantity(in);
            case INT_OR_STRING -> readIntOrString(in);
            case RAW_EXTENSION, FIELDS_V1, JSON -> readRaw(in);
            case SCHEMA_OR_ARRAY, SCHEMA_OR_STRINGS -> readSchemaOrList(form, in);
            case SCHEMA_OR_BOOL -> readSchemaOrBool(in);
        };
    }

    private static JsonNode readQuantity(WireReader in) throws MalformedException {
        String text = "0";
        while (!in.isAtEnd()) {
            if (in.readTag() == 1) {
                expectWireType(in, WireReader.BYTES);
                text = in.readString();
            } else {
                in.skip();
            }
        }
        try {
            return StringNode.valueOf(
                    text.isEmpty() ? "0" : Quantity.parse(text).toString());
        } catch (QuantityFormatException e) {
            throw new MalformedException(e.message());
        }
    }

    private static JsonNode readIntOrString(WireReader in) throws MalformedException {
        long type = 0;
        int number = 0;
        String text = "";
        while (!in.isAtEnd()) {
            switch (in.readTag()) {
                case 1 -> type = readVarint(in);
                case 2 -> number = (int) readVarint(in);
                case 3 -> {
                    expectWireType(in, WireReader.BYTES);
                    text = in.readString();
                }
                default -> in.skip();
            }
        }
        return type == 1 ? StringNode.valueOf(text) : IntNode.valueOf(number);
    }

    /** Decodes a raw extension, which holds either JSON or an object in a protobuf envelope. */
    private @Nullable JsonNode readRaw(WireReader in) throws MalformedException {
        byte[] bytes = new byte[0];
        while (!in.isAtEnd()) {
            if (in.readTag() == 1) {
                bytes = readBytes(in);
            } else {
                in.skip();
            }
        }
        if (bytes.length == 0) {
            return null;
        }
        if (Envelope.hasPrefix(bytes)) {
            Envelope envelope = Envelope.read(bytes);
            StructType type = TypeTable.get().kind(envelope.kind());
            if (type == null) {
                throw new MalformedException("unknown kind " + envelope.kind());
            }
            return envelope.decodeObject(this, type);
        }
        try {
            return Json.parse(bytes);
        } catch (ApiException e) {
            throw new MalformedException(e.message());
        }
    }

    private @Nullable JsonNode readSchemaOrList(GoType.CustomEncoding form, WireReader in) throws MalformedException {
        StructType schema = TypeTable.get().requireStruct(SCHEMA);
        JsonNode single = null;
        ArrayNode several = null;
        while (!in.isAtEnd()) {
            int number = in.readTag();
            if (number == 1) {
                single = read(schema, readNested(in));
            } else if (number == 2) {
                several = several == null ? Json.array() : several;
                if (form == GoType.CustomEncoding.SCHEMA_OR_ARRAY) {
                    several.add(read(schema, readNested(in)));
                } else {
                    expectWireType(in, WireReader.BYTES);
                    several.add(in.readString());
                }
            } else {
                in.skip();
            }
        }
        boolean listFirst = form == GoType.CustomEncoding.SCHEMA_OR_ARRAY || single == null;
        return several != null && listFirst ? several : single;
    }

    private JsonNode readSchemaOrBool(WireReader in) throws MalformedException {
        boolean allows = false;
        JsonNode schema = null;
        while (!in.isAtEnd()) {
            switch (in.readTag()) {
                case 1 -> allows = readVarint(in) != 0;
                case 2 -> schema = read(TypeTable.get().requireStruct(SCHEMA), readNested(in));
                default -> in.skip();
            }
        }
        return schema == null ? BooleanNode.valueOf(allows) : schema;
    }

    private static WireReader readNested(WireReader in) throws MalformedException {
        expectWireType(in, WireReader.BYTES);
        return in.readNested();
    }

    private static byte[] readBytes(WireReader in) throws MalformedException {
        expectWireType(in, WireReader.BYTES);
        return in.bytes();
    }

    private static long readVarint(WireReader in) throws MalformedException {
        return in.readVarint();
    }

    private static void expectWireType(WireReader in, int wireType) throws MalformedException {
        if (in.wireType() != wireType) {
            throw new MalformedException("proto: wrong wireType = " + in.wireType());
        }
    }
}
