package io.davit.etcdfile;

/**
 * Iterates over the fields of a protobuf message in the file.
 *
 * @see <a href="https://protobuf.dev/programming-guides/encoding/">The encoding</a>
 */
final class ProtobufFieldCursor {

    private static final int WIRE_TYPE_VARINT = 0;
    private static final int WIRE_TYPE_FIXED64 = 1;
    private static final int WIRE_TYPE_LENGTH_DELIMITED = 2;
    private static final int WIRE_TYPE_FIXED32 = 5;

    private final SnapshotFile file;
    private final long start;
    private final long end;
    private long position;
    private long fieldNumber;
    private int wireType;
    private long value;
    private long valueOffset;

    ProtobufFieldCursor(SnapshotFile file, long start, long size) {
        this.file = file;
        this.start = start;
        this.end = start + size;
        this.position = start;
    }

    /** Advances to the next field; returns false at the end. */
    boolean next() {
        if (position == end) {
            return false;
        }
        long tag = readVarint();
        fieldNumber = tag >>> 3;
        wireType = (int) tag & 7;
        long skipped = switch (wireType) {
            case WIRE_TYPE_VARINT -> {
                value = readVarint();
                yield 0;
            }
            case WIRE_TYPE_LENGTH_DELIMITED -> {
                value = readVarint();
                yield value;
            }
            case WIRE_TYPE_FIXED64 -> Long.BYTES;
            case WIRE_TYPE_FIXED32 -> Integer.BYTES;
            default -> throw malformedError();
        };
        if (skipped < 0 || skipped > end - position) {
            throw malformedError();
        }
        valueOffset = position;
        position += skipped;
        return true;
    }

    long fieldNumber() {
        return fieldNumber;
    }

    /** Returns the value of a numeric field. */
    long value() {
        requireWireType(WIRE_TYPE_VARINT);
        return value;
    }

    /** Returns the size of a length-delimited field. */
    int size() {
        requireWireType(WIRE_TYPE_LENGTH_DELIMITED);
        if (value > Integer.MAX_VALUE) {
            throw malformedError();
        }
        return (int) value;
    }

    private void requireWireType(int expected) {
        if (wireType != expected) {
            throw malformedError();
        }
    }

    /** Returns the file offset of the field's bytes. */
    long valueOffset() {
        return valueOffset;
    }

    DamagedException malformedError() {
        return file.corruptionError(start, "expected an etcd protobuf message");
    }

    private long readVarint() {
        long result = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (position >= end) {
                throw malformedError();
            }
            int next = file.readU8(position++);
            result |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return result;
            }
        }
        throw malformedError();
    }
}
