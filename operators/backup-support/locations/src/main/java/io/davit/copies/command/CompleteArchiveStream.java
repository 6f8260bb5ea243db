package io.davit.copies.command;

import java.io.IOException;
import java.io.InputStream;

/**
 * Passes on a tar archive, and fails at its end unless that is the end-of-archive marker. Kubernetes can drop the last
 * megabytes of a command's output if they are read slowly, and still report that the command succeeded.
 */
final class CompleteArchiveStream extends InputStream {

    private static final int BLOCK = 512;

    private final InputStream in;
    private long length;
    private long trailingZeros;

    CompleteArchiveStream(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int most) throws IOException {
        int count = in.read(into, offset, most);
        if (count < 0) {
            if (length % BLOCK != 0 || trailingZeros < 2 * BLOCK) {
                throw new IOException(
                        "the connection to the data mover ended before the archive was complete, after %d bytes"
                                .formatted(length));
            }
            return count;
        }
        int zeros = 0;
        while (zeros < count && into[offset + count - 1 - zeros] == 0) {
            zeros++;
        }
        trailingZeros = zeros == count ? trailingZeros + zeros : zeros;
        length += count;
        return count;
    }
}
