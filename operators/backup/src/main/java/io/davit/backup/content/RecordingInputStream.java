package io.davit.backup.content;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Retains the bytes that a parser has read, so that a JSON value can be copied exactly as it was sent. */
final class RecordingInputStream extends InputStream {

    private final InputStream in;
    private byte[] buffer = new byte[1 << 14];
    private int startIndex;
    private int endIndex;

    /** The position in the stream of {@code buffer[0]}. */
    private long bufferStreamOffset;

    RecordingInputStream(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int at, int length) throws IOException {
        int read = in.read(into, at, length);
        if (read > 0) {
            ensureCapacity(read);
            System.arraycopy(into, at, buffer, endIndex, read);
            endIndex += read;
        }
        return read;
    }

    private void ensureCapacity(int additionalBytes) {
        if (endIndex + additionalBytes > buffer.length) {
            System.arraycopy(buffer, startIndex, buffer, 0, endIndex - startIndex);
            bufferStreamOffset += startIndex;
            endIndex -= startIndex;
            startIndex = 0;
        }
        if (endIndex + additionalBytes > buffer.length) {
            buffer = Arrays.copyOf(buffer, (endIndex + additionalBytes) * 3 / 2);
        }
    }

    /** Returns the bytes between two positions in the stream, and releases everything before the second. */
    byte[] extract(long start, long end) {
        startIndex = Math.toIntExact(end - bufferStreamOffset);
        return Arrays.copyOfRange(buffer, Math.toIntExact(start - bufferStreamOffset), startIndex);
    }
}
