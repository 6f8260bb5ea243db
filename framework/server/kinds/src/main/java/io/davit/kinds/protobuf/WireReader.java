package io.davit.kinds.protobuf;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads the protobuf wire format from a byte range. Lengths are checked against the input before anything is allocated.
 *
 * @see <a href="https://protobuf.dev/programming-guides/encoding/">Encoding</a>
 */
final class WireReader {

    static final int WIRE_TYPE_VARINT = 0;
    static final int WIRE_TYPE_FIXED64 = 1;
    static final int WIRE_TYPE_BYTES = 2;
    static final int WIRE_TYPE_FIXED32 = 5;

    private static final int WIRE_TYPE_START_GROUP = 3;
    private static final int WIRE_TYPE_END_GROUP = 4;

    private final byte[] bytes;
    private int position;
    private final int end;
    private int wireType;

    WireReader(byte[] bytes, int from, int end) {
        this.bytes = bytes;
        this.position = from;
        this.end = end;
    }

    boolean isAtEnd() {
        return position >= end;
    }

    /** Reads the next tag, and returns its field number. The wire type is then available from {@link #wireType}. */
    int readTag() throws MalformedProtobufException {
        long tag = readVarint();
        wireType = (int) (tag & 7);
        int number = (int) (tag >>> 3);
        if (wireType == WIRE_TYPE_END_GROUP) {
            throw new MalformedProtobufException("proto: wiretype end group for non-group");
        }
        if (number <= 0) {
            throw new MalformedProtobufException("proto: illegal tag " + number + " (wire type " + tag + ")");
        }
        return number;
    }

    int wireType() {
        return wireType;
    }

    long readVarint() throws MalformedProtobufException {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            byte next = readByte();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new MalformedProtobufException("proto: integer overflow");
    }

    long readFixed64() throws MalformedProtobufException {
        if (end - position < 8) {
            throw new MalformedProtobufException(MalformedProtobufException.UNEXPECTED_EOF_MESSAGE);
        }
        long value = 0;
        for (int i = 0; i < 8; i++) {
            value |= (bytes[position + i] & 0xffL) << (8 * i);
        }
        position += 8;
        return value;
    }

    /** Returns a reader for a length-delimited value, and advances past it. */
    WireReader readNested() throws MalformedProtobufException {
        int length = readLength();
        WireReader inner = new WireReader(bytes, position, position + length);
        position += length;
        return inner;
    }

    byte[] readBytes() throws MalformedProtobufException {
        int length = readLength();
        byte[] copy = Arrays.copyOfRange(bytes, position, position + length);
        position += length;
        return copy;
    }

    String readString() throws MalformedProtobufException {
        int length = readLength();
        String text = new String(bytes, position, length, StandardCharsets.UTF_8);
        position += length;
        return text;
    }

    /** Skips the value of an unknown field. */
    void skipField() throws MalformedProtobufException {
        switch (wireType) {
            case WIRE_TYPE_VARINT -> readVarint();
            case WIRE_TYPE_FIXED64 -> skipBytes(8);
            case WIRE_TYPE_BYTES -> skipBytes(readLength());
            case WIRE_TYPE_FIXED32 -> skipBytes(4);
            case WIRE_TYPE_START_GROUP -> throw new MalformedProtobufException("proto: groups are not supported");
            default -> throw new MalformedProtobufException("proto: illegal wireType " + wireType);
        }
    }

    private int readLength() throws MalformedProtobufException {
        long length = readVarint();
        if (length < 0) {
            throw new MalformedProtobufException("proto: negative length found during unmarshaling");
        }
        if (length > end - position) {
            throw new MalformedProtobufException(MalformedProtobufException.UNEXPECTED_EOF_MESSAGE);
        }
        return (int) length;
    }

    private void skipBytes(int count) throws MalformedProtobufException {
        if (count > end - position) {
            throw new MalformedProtobufException(MalformedProtobufException.UNEXPECTED_EOF_MESSAGE);
        }
        position += count;
    }

    private byte readByte() throws MalformedProtobufException {
        if (position >= end) {
            throw new MalformedProtobufException(MalformedProtobufException.UNEXPECTED_EOF_MESSAGE);
        }
        return bytes[position++];
    }
}
