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

    private static final String SCHEMA = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps";

    private final WireWriter out;
    private final JsonIndex json;

    MessageWriter(JsonIndex json, WireWriter out) {
        this.json = json;
        this.out = out;
    }

    /** Encodes the entire indexed document. */
    void write(StructType type) {
        writeMessage(JsonIndex.ROOT, type);
    }

    private void writeMessage(int object, StructType type) {
        List<Field> fields = type.declaredFields();
        for (int i = fields.size() - 1; i >= 0; i--) {
            Field field = fields.get(i);
            if (field.number() == 0) {
                continue;
            }
            if (field.isInline() && field.type() instanceof StructType inlined) {
                int before = out.size();
                writeMessage(object, inlined);
                out.writeLengthAndTag(field.number(), before);
            } else {
                int value = json.findMember(object, field.name());
                if (value != JsonIndex.ABSENT && !json.isNull(value)) {
                    writeField(field.number(), field.type(), value);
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
            int[] elements = json.children(value);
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
            case GoType.Bytes ignored -> out.writeRaw(Base64.getDecoder().decode(json.asString(value)));
            case GoType.ListOf ignored -> {
                int[] elements = json.children(value);
                for (int i = elements.length - 1; i >= 0; i--) {
                    writeText(1, elements[i]);
                }
            }
            default -> throw new IllegalArgumentException("protobuf has no " + type.displayName());
        }
    }

    private void writeBasic(int number, GoType.Primitive primitive, int value) {
        switch (primitive) {
            case STRING -> writeText(number, value);
            case BOOL -> writeVarint(number, json.isTrue(value) ? 1 : 0);
            case INT32, INT64 -> writeVarint(number, json.asLong(value));
            case FLOAT64 -> {
                out.writeFixed64(Double.doubleToRawLongBits(json.asDouble(value)));
                out.writeTag(number, WireReader.FIXED64);
            }
        }
    }

    private void writeMap(int number, GoType.MapOf type, int value) {
        int[] namesAndValues = json.children(value);
        for (int i = namesAndValues.length - 1; i > 0; i -= 2) {
            int before = out.size();
            if (!json.isNull(namesAndValues[i])) {
                writeField(2, type.value(), namesAndValues[i]);
            }
            writeText(1, namesAndValues[i - 1]);
            out.writeLengthAndTag(number, before);
        }
    }

    private void writeCustom(GoType.CustomEncoding form, int value) {
        if (json.isNull(value)) {
            return;
        }
        switch (form) {
            case TIME -> Times.write(json.asString(value), false, out);
            case MICRO_TIME -> Times.write(json.asString(value), true, out);
            case QUANTITY -> writeText(1, value);
            case INT_OR_STRING -> writeIntOrString(value);
            case RAW_EXTENSION, FIELDS_V1, JSON -> writeRaw(value);
            case SCHEMA_OR_ARRAY, SCHEMA_OR_STRINGS -> writeSchemaOrList(value);
            case SCHEMA_OR_BOOL -> writeSchemaOrBool(value);
        }
    }

    private void writeIntOrString(int value) {
        boolean string = json.isString(value);
        if (string) {
            writeText(3, value);
        } else {
            out.writeLengthAndTag(3, out.size());
        }
        writeVarint(2, string ? 0 : json.asLong(value));
        writeVarint(1, string ? 1 : 0);
    }

    private void writeRaw(int value) {
        int before = out.size();
        json.writeJson(value, out);
        out.writeLengthAndTag(1, before);
    }

    private void writeSchemaOrList(int value) {
        if (!json.isArray(value)) {
            writeSchema(1, value);
            return;
        }
        int[] elements = json.children(value);
        for (int i = elements.length - 1; i >= 0; i--) {
            if (json.isString(elements[i])) {
                writeText(2, elements[i]);
            } else {
                writeSchema(2, elements[i]);
            }
        }
    }

    private void writeSchemaOrBool(int value) {
        if (json.isObject(value)) {
            writeSchema(2, value);
        }
        writeVarint(1, json.isObject(value) || json.isTrue(value) ? 1 : 0);
    }

    private void writeSchema(int number, int value) {
        int before = out.size();
        writeMessage(value, TypeTable.get().requireStruct(SCHEMA));
        out.writeLengthAndTag(number, before);
    }

    private void writeText(int number, int value) {
        int before = out.size();
        json.writeText(value, out);
        out.writeLengthAndTag(number, before);
    }

    private void writeVarint(int number, long value) {
        out.writeVarint(value);
        out.writeTag(number, WireReader.VARINT);
    }
}
