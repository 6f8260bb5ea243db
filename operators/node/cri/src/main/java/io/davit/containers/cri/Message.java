package io.davit.containers.cri;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A protobuf message that is being written, by field number. Default values are left out, as in proto3. */
public final class Message {

    private final UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();

    public Message text(int field, @Nullable String value) {
        return value == null || value.isEmpty() ? this : bytes(field, ByteString.copyFromUtf8(value));
    }

    public Message texts(int field, Collection<String> values) {
        values.forEach(value -> bytes(field, ByteString.copyFromUtf8(value)));
        return this;
    }

    /** An integer or an enum. */
    public Message number(int field, long value) {
        return value == 0 ? this : numbers(field, List.of(value));
    }

    public Message numbers(int field, Collection<Long> values) {
        values.forEach(value -> fields.mergeField(
                field, UnknownFieldSet.Field.newBuilder().addVarint(value).build()));
        return this;
    }

    /** An {@code Int64Value}, which tells zero from absent. */
    public Message wrapped(int field, @Nullable Long value) {
        return value == null ? this : message(field, new Message().number(1, value));
    }

    public Message flag(int field, @Nullable Boolean value) {
        return number(field, Boolean.TRUE.equals(value) ? 1 : 0);
    }

    public Message message(int field, @Nullable Message value) {
        return value == null ? this : bytes(field, value.fields.build().toByteString());
    }

    public Message messages(int field, Collection<Message> values) {
        values.forEach(value -> message(field, value));
        return this;
    }

    /** A map, or a list of {@code KeyValue}: both are written alike. */
    public Message map(int field, Map<String, String> entries) {
        entries.forEach(
                (key, value) -> message(field, new Message().text(1, key).text(2, value)));
        return this;
    }

    private Message bytes(int field, ByteString value) {
        fields.mergeField(
                field,
                UnknownFieldSet.Field.newBuilder().addLengthDelimited(value).build());
        return this;
    }

    byte[] toBytes() {
        return fields.build().toByteArray();
    }
}
