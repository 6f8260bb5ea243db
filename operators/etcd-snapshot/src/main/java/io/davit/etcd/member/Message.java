package io.davit.etcd.member;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.davit.etcd.member.EtcdException.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A protobuf message by the numbers of its fields, written as etcd itself writes it: in their order, without zeros. */
public final class Message {

    /** Numbers as {@link Long}, everything else as {@link ByteString}. */
    private final Map<Integer, List<Object>> fields = new TreeMap<>();

    /** Its fields share the bytes instead of copying them. */
    public static Message read(ByteString bytes) {
        Message message = new Message();
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true);
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                int field = WireFormat.getTagFieldNumber(tag);
                switch (WireFormat.getTagWireType(tag)) {
                    case WireFormat.WIRETYPE_VARINT -> message.add(field, in.readUInt64());
                    case WireFormat.WIRETYPE_LENGTH_DELIMITED -> message.add(field, in.readBytes());
                    default -> in.skipField(tag);
                }
            }
        } catch (IOException e) {
            throw new EtcdException(
                    Reason.InvalidAnswer, "what should be a message of etcd is none: " + e.getMessage(), e);
        }
        return message;
    }

    private void add(int field, Object value) {
        fields.computeIfAbsent(field, _ -> new ArrayList<>(1)).add(value);
    }

    public Message with(int field, long number) {
        if (number != 0) {
            add(field, number);
        }
        return this;
    }

    /** Writes a zero, too: etcd does in what it keeps beside its database. */
    public Message withAny(int field, long number) {
        add(field, number);
        return this;
    }

    public Message with(int field, ByteString bytes) {
        if (!bytes.isEmpty()) {
            add(field, bytes);
        }
        return this;
    }

    public Message with(int field, Message message) {
        add(field, message.bytes());
        return this;
    }

    public long number(int field) {
        return fields.getOrDefault(field, List.of(0L)).getLast() instanceof Long number ? number : 0;
    }

    public boolean isTrue(int field) {
        return number(field) != 0;
    }

    public ByteString bytes(int field) {
        return fields.getOrDefault(field, List.of(ByteString.EMPTY)).getLast() instanceof ByteString bytes
                ? bytes
                : ByteString.EMPTY;
    }

    public String text(int field) {
        return bytes(field).toStringUtf8();
    }

    public Message message(int field) {
        return read(bytes(field));
    }

    public List<Message> messages(int field) {
        return all(field).map(Message::read).toList();
    }

    public List<String> texts(int field) {
        return all(field).map(ByteString::toStringUtf8).toList();
    }

    private Stream<ByteString> all(int field) {
        return fields.getOrDefault(field, List.of()).stream()
                .filter(ByteString.class::isInstance)
                .map(ByteString.class::cast);
    }

    /** The message on the wire. */
    public ByteString bytes() {
        return UnsafeByteOperations.unsafeWrap(toByteArray());
    }

    /** The same in a new array. */
    public byte[] toByteArray() {
        byte[] bytes = new byte[size()];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            for (Map.Entry<Integer, List<Object>> field : fields.entrySet()) {
                for (Object value : field.getValue()) {
                    if (value instanceof Long number) {
                        out.writeUInt64(field.getKey(), number);
                    } else {
                        out.writeBytes(field.getKey(), (ByteString) value);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes;
    }

    private int size() {
        int size = 0;
        for (Map.Entry<Integer, List<Object>> field : fields.entrySet()) {
            for (Object value : field.getValue()) {
                size += value instanceof Long number
                        ? CodedOutputStream.computeUInt64Size(field.getKey(), number)
                        : CodedOutputStream.computeBytesSize(field.getKey(), (ByteString) value);
            }
        }
        return size;
    }
}
