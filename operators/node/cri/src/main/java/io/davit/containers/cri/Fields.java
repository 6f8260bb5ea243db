package io.davit.containers.cri;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.davit.containers.linux.NodeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A protobuf message that was received, read by field number. An absent field has its default value. */
record Fields(UnknownFieldSet set) {

    static Fields of(ByteString bytes) {
        try {
            return new Fields(UnknownFieldSet.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new NodeException("the runtime's response is not valid protobuf", e);
        }
    }

    boolean has(int field) {
        return set.hasField(field);
    }

    String text(int field) {
        return last(field).toStringUtf8();
    }

    List<String> texts(int field) {
        return set.getField(field).getLengthDelimitedList().stream()
                .map(ByteString::toStringUtf8)
                .toList();
    }

    long number(int field) {
        List<Long> values = set.getField(field).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    /** From nanoseconds since the epoch. */
    Instant time(int field) {
        return Instant.EPOCH.plusNanos(number(field));
    }

    Fields message(int field) {
        return of(last(field));
    }

    Stream<Fields> messages(int field) {
        return set.getField(field).getLengthDelimitedList().stream().map(Fields::of);
    }

    Map<String, String> map(int field) {
        Map<String, String> entries = new HashMap<>();
        messages(field).forEach(entry -> entries.put(entry.text(1), entry.text(2)));
        return entries;
    }

    private ByteString last(int field) {
        List<ByteString> values = set.getField(field).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }
}
