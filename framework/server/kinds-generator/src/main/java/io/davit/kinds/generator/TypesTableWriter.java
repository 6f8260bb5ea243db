package io.davit.kinds.generator;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes {@code types.bin}: the string pool, an index with the offset of each type, and then the types. Readers load
 * only the index, and parse each type on first use.
 */
final class TypesTableWriter {

    static final int ALIAS_TAG = 0;
    static final int CUSTOM_TAG = 1;
    static final int STRUCT_TAG = 2;

    private final SchemaAttributes attributes;
    private final StringPool stringPool = new StringPool();

    TypesTableWriter(SchemaAttributes attributes) {
        this.attributes = attributes;
    }

    void write(Map<String, GoTypes.Type> types, OutputStream to) throws IOException {
        ByteArrayOutputStream index = new ByteArrayOutputStream();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream indexOut = new DataOutputStream(index);
        DataOutputStream bodyOut = new DataOutputStream(body);
        for (GoTypes.Type type : types.values()) {
            indexOut.writeInt(stringPool.intern(type.name()));
            indexOut.writeInt(stringPool.intern(type.isKind() ? type.group() : ""));
            indexOut.writeInt(stringPool.intern(type.isKind() ? type.version() : ""));
            indexOut.writeInt(bodyOut.size());
            write(type, bodyOut);
        }
        DataOutputStream out = new DataOutputStream(to);
        stringPool.write(out);
        out.writeInt(types.size());
        index.writeTo(out);
        body.writeTo(out);
        out.flush();
    }

    private void write(GoTypes.Type type, DataOutputStream out) throws IOException {
        out.writeByte(type.custom() ? CUSTOM_TAG : type.underlying().isEmpty() ? STRUCT_TAG : ALIAS_TAG);
        out.writeShort(stringPool.intern(type.underlying()));
        out.writeShort(stringPool.intern(toJson(attributes.definitionAttributes(type.name()))));
        Set<String> required = Set.copyOf(attributes.requiredFields(type.name()));
        out.writeShort(type.fields().size());
        for (GoTypes.Field field : type.fields()) {
            out.writeShort(stringPool.intern(field.jsonName()));
            out.writeShort(stringPool.intern(field.type()));
            out.writeByte((field.omitEmpty() ? 1 : 0)
                    | (field.omitZero() ? 2 : 0)
                    | (required.contains(field.jsonName()) ? 4 : 0));
            out.writeShort(field.number());
            out.writeShort(
                    stringPool.intern(toJson(attributes.fieldAttributes(type.name(), field.jsonName(), field.type()))));
        }
    }

    private static String toJson(ObjectNode values) {
        return values.isEmpty() ? "" : values.toString();
    }
}
