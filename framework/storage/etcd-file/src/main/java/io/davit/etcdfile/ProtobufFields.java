package io.davit.etcdfile;

/**
 * Iterates over the fields of a protobuf message in the file.
 *
 * @see <a href="https://protobuf.dev/programming-guides/encoding/">The encoding</a>
 */
final class ProtobufFields {

    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int LENGTH_DELIMITED = 2;
    private static final int FIXED_32 = 5;

    private final SnapshotFile file;
    private final long start;
    private final long end;
    private long at;
    private long number;
    private int type;
    private long value;
    private long valueAt;

    ProtobufFields(SnapshotFile file, long start, long size) {
        this.file = file;
        this.start = start;
        this.end = start + size;
        this.at = start;
    }

    /** Advances to the next field; returns false at the end. */
    boolean next() {
        if (at == end) {
            return false;
        }
        long tag = varint();
        number = tag >>> 3;
        type = (int) tag & 7;
        long skipped = switch (type) {
            case VARINT -> {
                value = varint();
                yield 0;
            }
            case LENGTH_DELIMITED -> {
                value = varint();
                yield value;
            }
            case FIXED_64 -> Long.BYTES;
            case FIXED_32 -> Integer.BYTES;
            default -> throw unreadable();
        };
        if (skipped < 0 || skipped > end - at) {
            throw unreadable();
        }
        valueAt = at;
        at += skipped;
        return true;
    }

    long number() {
        return number;
    }

    /** Returns the value of a numeric field. */
    long value() {
        require(VARINT);
        return value;
    }

    /** Returns the size of a length-delimited field. */
    int size() {
        require(LENGTH_DELIMITED);
        if (value > Integer.MAX_VALUE) {
            throw unreadable();
        }
        return (int) value;
    }

    private void require(int expected) {
        if (type != expected) {
            throw unreadable();
        }
    }

    /** Returns the file offset of the field's bytes. */
    long valueAt() {
        return valueAt;
    }

    DamagedException unreadable() {
        return file.damaged(start, "expected an etcd protobuf message");
    }

    private long varint() {
        long result = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (at >= end) {
                throw unreadable();
            }
            int next = file.u8(at++);
            result |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return result;
            }
        }
        throw unreadable();
    }
}
