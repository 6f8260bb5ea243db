package io.davit.operator.runtime.api;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Splits a stream into lines of bytes, without decoding them. API servers write each watch event on one line. */
final class LineReader {

    private final InputStream source;
    private final byte[] buffer = new byte[8192];
    private int position;
    private int limit;

    LineReader(InputStream source) {
        this.source = source;
    }

    /** Waits for the next line; null at the end of the stream. */
    byte @Nullable [] readLine() throws IOException {
        ByteArrayOutputStream partialLine = null;
        while (true) {
            int start = position;
            while (position < limit) {
                if (buffer[position++] == '\n') {
                    if (partialLine == null) {
                        return Arrays.copyOfRange(buffer, start, position);
                    }
                    partialLine.write(buffer, start, position - start);
                    return partialLine.toByteArray();
                }
            }
            if (start < limit) {
                partialLine = partialLine == null ? new ByteArrayOutputStream() : partialLine;
                partialLine.write(buffer, start, limit - start);
            }
            int count = source.read(buffer);
            if (count < 0) {
                if (partialLine != null) {
                    throw new EOFException("the stream ended within a line");
                }
                return null;
            }
            position = 0;
            limit = count;
        }
    }
}
