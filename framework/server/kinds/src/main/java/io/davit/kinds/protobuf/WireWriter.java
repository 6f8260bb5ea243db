package io.davit.kinds.protobuf;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes the protobuf wire format back to front, so that a message's length is known by the time its prefix is written.
 */
public final class WireWriter {

    private byte[] buffer = new byte[1024];
    private int contentStart = buffer.length;

    /** Returns the number of bytes written. */
    public int size() {
        return buffer.length - contentStart;
    }

    /** Discards everything written so far. */
    void clear() {
        contentStart = buffer.length;
    }

    public byte[] toBytes() {
        return Arrays.copyOfRange(buffer, contentStart, buffer.length);
    }

    void copyTo(ByteArrayOutputStream target) {
        target.write(buffer, contentStart, size());
    }

    public void writeRaw(byte[] value) {
        writeRaw(value, 0, value.length);
    }

    void writeRaw(byte[] source, int from, int to) {
        ensureCapacity(to - from);
        contentStart -= to - from;
        System.arraycopy(source, from, buffer, contentStart, to - from);
    }

    public void writeString(String value) {
        writeRaw(value.getBytes(StandardCharsets.UTF_8));
    }

    public void writeVarint(long value) {
        int length = 1;
        for (long rest = value >>> 7; rest != 0; rest >>>= 7) {
            length++;
        }
        ensureCapacity(length);
        contentStart -= length;
        int at = contentStart;
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            buffer[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        buffer[at] = (byte) rest;
    }

    public void writeFixed64(long value) {
        ensureCapacity(8);
        contentStart -= 8;
        for (int i = 0; i < 8; i++) {
            buffer[contentStart + i] = (byte) (value >>> (8 * i));
        }
    }

    /** Prepends the tag to the value that was just written. */
    public void writeTag(int number, int wireType) {
        writeVarint((long) number << 3 | wireType);
    }

    /** Prepends the length and tag to everything written since the size was {@code previousSize}. */
    public void writeLengthAndTag(int number, int previousSize) {
        writeVarint(size() - previousSize);
        writeTag(number, WireReader.WIRE_TYPE_BYTES);
    }

    private void ensureCapacity(int additionalBytes) {
        if (additionalBytes > contentStart) {
            int used = size();
            byte[] larger = new byte[Math.max(buffer.length * 2, used + additionalBytes)];
            System.arraycopy(buffer, contentStart, larger, larger.length - used, used);
            contentStart = larger.length - used;
            buffer = larger;
        }
    }
}
