package io.davit.repository.transfer;

import java.io.IOException;
import java.io.InputStream;

/** A stream that implements only reads into an array. */
public abstract class BulkInputStream extends InputStream {

    /** Reads at least one byte and returns their number, or -1 at the end. {@code length} is positive. */
    protected abstract int readSome(byte[] destination, int offset, int length) throws IOException;

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return readSome(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public final int read(byte[] destination, int offset, int length) throws IOException {
        return length == 0 ? 0 : readSome(destination, offset, length);
    }
}
