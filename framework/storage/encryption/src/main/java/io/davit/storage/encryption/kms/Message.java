package io.davit.storage.encryption.kms;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * A protobuf message of the few kinds that KMS plugins and stored values have: texts, bytes, one number, and one map from text to bytes.
 *
 * @param fields the last value of each field, by number; numbers as text
 * @param map the entries of the field that is a map
 */
record Message(Map<Integer, ByteString> fields, Map<String, ByteString> map) {

    private static final int KEY = 1;
    private static final int VALUE = 2;

    static Message of(Map<Integer, ByteString> fields) {
        return new Message(fields, Map.of());
    }

    byte[] bytes(int field) {
        return fields.getOrDefault(field, ByteString.EMPTY).toByteArray();
    }

    String text(int field) {
        return fields.getOrDefault(field, ByteString.EMPTY).toStringUtf8();
    }

    /** @param mapField the number of the field that is a map; 0 for none */
    static Message read(byte[] bytes, int mapField) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(bytes);
        Map<Integer, ByteString> fields = new HashMap<>();
        Map<String, ByteString> map = new HashMap<>();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            if (WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_VARINT) {
                fields.put(field, ByteString.copyFromUtf8(Long.toString(in.readUInt64())));
            } else if (WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                in.skipField(tag);
            } else if (field == mapField) {
                Message entry = read(in.readByteArray(), 0);
                map.put(entry.text(KEY), entry.fields.getOrDefault(VALUE, ByteString.EMPTY));
            } else {
                fields.put(field, in.readBytes());
            }
        }
        return new Message(fields, map);
    }

    /**
     * The message on the wire, fields by number.
     *
     * @param mapField the number of the field that is a map; 0 for none
     * @param numberField the number of the field that is a number; 0 for none
     */
    byte[] write(int mapField, int numberField) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            for (Map.Entry<Integer, ByteString> field : new TreeMap<>(fields).entrySet()) {
                if (field.getKey() == numberField) {
                    out.writeUInt64(numberField, Long.parseLong(field.getValue().toStringUtf8()));
                } else if (!field.getValue().isEmpty()) {
                    out.writeBytes(field.getKey(), field.getValue());
                }
            }
            for (Map.Entry<String, ByteString> entry : new TreeMap<>(map).entrySet()) {
                Message written = of(Map.of(KEY, ByteString.copyFromUtf8(entry.getKey()), VALUE, entry.getValue()));
                out.writeByteArray(mapField, written.write(0, 0));
            }
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
