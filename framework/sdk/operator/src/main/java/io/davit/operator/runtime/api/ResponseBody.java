package io.davit.operator.runtime.api;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * A streamed response that is cancelled only if it is closed before its end. With HTTP/1.1, cancelling closes the
 * connection, which by then may serve another request.
 */
final class ResponseBody extends FilterInputStream {

    private volatile boolean endOfStream;

    ResponseBody(InputStream body) {
        super(body);
    }

    @Override
    public int read() throws IOException {
        return trackEndOfStream(in.read());
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        return trackEndOfStream(in.read(buffer, offset, length));
    }

    private int trackEndOfStream(int result) {
        if (result < 0) {
            endOfStream = true;
        }
        return result;
    }

    @Override
    public void close() throws IOException {
        if (!endOfStream) {
            in.close();
        }
    }
}
