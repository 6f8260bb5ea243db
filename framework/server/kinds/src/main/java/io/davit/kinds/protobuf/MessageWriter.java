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
        message(JsonIndex.ROOT, type);
    }

    private void message(int object, StructType type) {
        List<Field> fields = type.declaredFields();
        for (int i = fields.size() - 1; i >= 0; i--) {
            Field field = fields.get(i);
            if (field.number() == 0) {
                continue;
            }
            if (field.inline() && field.type() instanceof StructType inlined) {
                int before = out.size();
                message(object, inlined);
                out.enclose(field.number(), before);
            } else {
                int value = json.member(object, field.name());
                if (value != JsonIndex.ABSENT && !json.isNull(value)) {
                    field(field.number(), field.type(), value);
                }
            }
        }
    }

    private void field(int number, GoType type, int value) {
        if (type instanceof GoType.Pointer pointer) {
            field(number, pointer.target(), value);
        } else if (type instanceof GoType.Basic basic) {
            basic(number, basic.primitive(), value);
        } else if (type instanceof GoType.ListOf list && !list.message()) {
            int[] elements = json.children(value);
            for (int i = elements.length - 1; i >= 0; i--) {
                field(number, list.element(), elements[i]);
            }
        } else if (type instanceof GoType.MapOf map) {
            map(number, map, value);
        } else {
            int before = out.size();
            body(type, value);
            out.enclose(number, before);
        }
    }

    /** Writes the content of a length-delimited field. */
    private void body(GoType type, int value) {
        switch (type) {
            case StructType struct -> message(value, struct);
            case GoType.Custom custom -> custom(custom.form(), value);
            case GoType.Bytes ignored -> out.raw(Base64.getDecoder().decode(json.text(value)));
            case GoType.ListOf ignored -> {
                int[] elements = json.children(value);
                for (int i = elements.length - 1; i >= 0; i--) {
                    text(1, elements[i]);
                }
            }
            default -> throw new IllegalArgumentException("protobuf has no " + type.display());
        }
    }

    private void basic(int number, GoType.Primitive primitive, int value) {
        switch (primitive) {
            case STRING -> text(number, value);
            case BOOL -> varint(number, json.isTrue(value) ? 1 : 0);
            case INT32, INT64 -> varint(number, json.asLong(value));
            case FLOAT64 -> {
                out.fixed64(Double.doubleToRawLongBits(json.asDouble(value)));
                out.tag(number, WireReader.FIXED64);
            }
        }
    }

    private void map(int number, GoType.MapOf type, int value) {
        int[] namesAndValues = json.children(value);
        for (int i = namesAndValues.length - 1; i > 0; i -= 2) {
            int before = out.size();
            if (!json.isNull(namesAndValues[i])) {
                field(2, type.value(), namesAndValues[i]);
            }
            text(1, namesAndValues[i - 1]);
            out.enclose(number, before);
        }
    }

    private void custom(GoType.Form form, int value) {
        if (json.isNull(value)) {
            return;
        }
        switch (form) {
            case TIME -> Times.write(json.text(value), false, out);
            case MICRO_TIME -> Times.write(json.text(value), true, out);
            case QUANTITY -> text(1, value);
            case INT_OR_STRING -> intOrString(value);
            case RAW_EXTENSION, FIELDS_V1, JSON -> raw(value);
            case SCHEMA_OR_ARRAY, SCHEMA_OR_STRINGS -> schemaOrList(value);
            case SCHEMA_OR_BOOL -> schemaOrBool(value);
        }
    }

    private void intOrString(int value) {
        boolean string = json.isString(value);
        if (string) {
            text(3, value);
        } else {
            out.enclose(3, out.size());
        }
        varint(2, string ? 0 : json.asLong(value));
        varint(1, string ? 1 : 0);
    }

    private void raw(int value) {
        int before = out.size();
        json.writeJson(value, out);
        out.enclose(1, before);
    }

    private void schemaOrList(int value) {
        if (!json.isArray(value)) {
            schema(1, value);
            return;
        }
        int[] elements = json.children(value);
        for (int i = elements.length - 1; i >= 0; i--) {
            if (json.isString(elements[i])) {
                text(2, elements[i]);
            } else {
                schema(2, elements[i]);
            }
        }
    }

    private void schemaOrBool(int value) {
        if (json.isObject(value)) {
            schema(2, value);
        }
        varint(1, json.isObject(value) || json.isTrue(value) ? 1 : 0);
    }

    private void schema(int number, int value) {
        int before = out.size();
        message(value, TypeTable.get().required(SCHEMA));
        out.enclose(number, before);
    }

    private void text(int number, int value) {
        int before = out.size();
        json.writeText(value, out);
        out.enclose(number, before);
    }

    private void varint(int number, long value) {
        out.varint(value);
        out.tag(number, WireReader.VARINT);
    }
}
