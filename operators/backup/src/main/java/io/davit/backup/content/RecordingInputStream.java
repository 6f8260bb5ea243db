package io.davit.backup.content;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Retains the bytes that a parser has read, so that a JSON value can be copied exactly as it was sent. */
final class RecordingInputStream extends InputStream {

    private final InputStream in;
    private byte[] retained = new byte[1 << 14];
    private int from;
    private int to;

    /** The position in the stream of {@code retained[0]}. */
    private long offset;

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
            System.arraycopy(into, at, retained, to, read);
            to += read;
        }
        return read;
    }

    private void ensureCapacity(int more) {
        if (to + more > retained.length) {
            System.arraycopy(retained, from, retained, 0, to - from);
            offset += from;
            to -= from;
            from = 0;
        }
        if (to + more > retained.length) {
            retained = Arrays.copyOf(retained, (to + more) * 3 / 2);
        }
    }

    /** Returns the bytes between two positions in the stream, and releases everything before the second. */
    byte[] extract(long start, long end) {
        from = Math.toIntExact(end - offset);
        return Arrays.copyOfRange(retained, Math.toIntExact(start - offset), from);
    }
}
