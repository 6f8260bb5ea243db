package io.davit.kinds.protobuf;

import io.davit.kinds.type.Field;
import io.davit.kinds.type.GoType;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import java.util.Base64;
import java.util.List;

/**
 * Encodes the JSON of built-in objects as protobuf, from the last field to the first. The JSON comes from this server,
 * so a type mismatch is a bug and throws {@link IllegalArgumentException}. Values are identified by their number in a
 * {@link JsonIndex}.
 */
final class MessageWriter {

    private static final String JSON_SCHEMA_PROPS_DEFINITION =
            "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps";

    private final WireWriter out;
    private final JsonIndex jsonIndex;

    MessageWriter(JsonIndex jsonIndex, WireWriter out) {
        this.jsonIndex = jsonIndex;
        this.out = out;
    }

    /** Encodes the entire indexed document. */
    void write(StructType type) {
        writeMessage(JsonIndex.ROOT_INDEX, type);
    }

    private void writeMessage(int object, StructType type) {
        List<Field> fields = type.declaredFields();
        for (int i = fields.size() - 1; i >= 0; i--) {
            Field field = fields.get(i);
            if (field.protobufNumber() == 0) {
                continue;
            }
            if (field.isInline() && field.type() instanceof StructType inlined) {
                int before = out.size();
                writeMessage(object, inlined);
                out.writeLengthAndTag(field.protobufNumber(), before);
            } else {
                int value = jsonIndex.findMember(object, field.name());
                if (value != JsonIndex.ABSENT && !jsonIndex.isNull(value)) {
                    writeField(field.protobufNumber(), field.type(), value);
                }
            }
        }
    }

    private void writeField(int number, GoType type, int value) {
        if (type instanceof GoType.Pointer pointer) {
            writeField(number, pointer.target(), value);
        } else if (type instanceof GoType.Basic basic) {
            writeBasic(number, basic.primitive(), value);
        } else if (type instanceof GoType.ListOf list && !list.isWrappedInMessage()) {
            int[] elements = jsonIndex.children(value);
            for (int i = elements.length - 1; i >= 0; i--) {
                writeField(number, list.element(), elements[i]);
            }
        } else if (type instanceof GoType.MapOf map) {
            writeMap(number, map, value);
        } else {
            int before = out.size();
            writeBody(type, value);
            out.writeLengthAndTag(number, before);
        }
    }

    /** Writes the content of a length-delimited field. */
    private void writeBody(GoType type, int value) {
        switch (type) {
            case StructType struct -> writeMessage(value, struct);
            case GoType.Custom custom -> writeCustom(custom.encoding(), value);
            case GoType.Bytes ignored -> out.writeRaw(Base64.getDecoder().decode(jsonIndex.asString(value)));
            case GoType.ListOf ignored -> {
                int[] elements = jsonIndex.children(value);
                for (int i = elements.length - 1; i >= 0; i--) {
                    writeStringField(1, elements[i]);
                }
            }
            default -> throw new IllegalArgumentException("protobuf has no " + type.displayName());
        }
    }

    private void writeBasic(int number, GoType.Primitive primitive, int value) {
        switch (primitive) {
            case STRING -> writeStringField(number, value);
            case BOOL -> writeVarint(number, jsonIndex.isTrue(value) ? 1 : 0);
            case INT32, INT64 -> writeVarint(number, jsonIndex.asLong(value));
            case FLOAT64 -> {
                out.writeFixed64(Double.doubleToRawLongBits(jsonIndex.asDouble(value)));
                out.writeTag(number, WireReader.WIRE_TYPE_FIXED64);
            }
        }
    }

    private void writeMap(int number, GoType.MapOf type, int value) {
        int[] namesAndValues = jsonIndex.children(value);
        for (int i = namesAndValues.length - 1; i > 0; i -= 2) {
            int before = out.size();
            if (!jsonIndex.isNull(namesAndValues[i])) {
                writeField(2, type.value(), namesAndValues[i]);
            }
            writeStringField(1, namesAndValues[i - 1]);
            out.writeLengthAndTag(number, before);
        }
    }

    private void writeCustom(GoType.CustomEncoding encoding, int value) {
        if (jsonIndex.isNull(value)) {
            return;
        }
        switch (encoding) {
            case TIME -> ProtobufTimestamps.write(jsonIndex.asString(value), false, out);
            case MICRO_TIME -> ProtobufTimestamps.write(jsonIndex.asString(value), true, out);
            case QUANTITY -> writeStringField(1, value);
            case INT_OR_STRING -> writeIntOrString(value);
            case RAW_EXTENSION, FIELDS_V1, JSON -> writeRawExtension(value);
            case SCHEMA_OR_ARRAY, SCHEMA_OR_STRINGS -> writeSchemaOrList(value);
            case SCHEMA_OR_BOOL -> writeSchemaOrBool(value);
        }
    }

    private void writeIntOrString(int value) {
        boolean string = jsonIndex.isString(value);
        if (string) {
            writeStringField(3, value);
        } else {
            out.writeLengthAndTag(3, out.size());
        }
        writeVarint(2, string ? 0 : jsonIndex.asLong(value));
        writeVarint(1, string ? 1 : 0);
    }

    private void writeRawExtension(int value) {
        int before = out.size();
        jsonIndex.writeJson(value, out);
        out.writeLengthAndTag(1, before);
    }

    private void writeSchemaOrList(int value) {
        if (!jsonIndex.isArray(value)) {
            writeSchema(1, value);
            return;
        }
        int[] elements = jsonIndex.children(value);
        for (int i = elements.length - 1; i >= 0; i--) {
            if (jsonIndex.isString(elements[i])) {
                writeStringField(2, elements[i]);
            } else {
                writeSchema(2, elements[i]);
            }
        }
    }

    private void writeSchemaOrBool(int value) {
        if (jsonIndex.isObject(value)) {
            writeSchema(2, value);
        }
        writeVarint(1, jsonIndex.isObject(value) || jsonIndex.isTrue(value) ? 1 : 0);
    }

    private void writeSchema(int number, int value) {
        int before = out.size();
        writeMessage(value, TypeTable.get().requireStruct(JSON_SCHEMA_PROPS_DEFINITION));
        out.writeLengthAndTag(number, before);
    }

    private void writeStringField(int number, int value) {
        int before = out.size();
        jsonIndex.writeString(value, out);
        out.writeLengthAndTag(number, before);
    }

    private void writeVarint(int number, long value) {
        out.writeVarint(value);
        out.writeTag(number, WireReader.WIRE_TYPE_VARINT);
    }
}
