package io.davit.operator.runtime.connection;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClientReadableByteChannel;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Reads a response body as a stream. Unlike fabric8's, that holds no monitor, which would pin a virtual thread on Java 21. */
final class BodyChannel extends HttpClientReadableByteChannel {

    InputStream open(HttpResponse<AsyncBody> response) {
        onResponse(response);
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return readNBytes(one, 0, 1) == 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return BodyChannel.this.read(ByteBuffer.wrap(buffer, offset, length));
            }

            @Override
            public void close() {
                BodyChannel.this.close();
            }
        };
    }
}
