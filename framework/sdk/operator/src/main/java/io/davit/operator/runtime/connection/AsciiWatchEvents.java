package io.davit.operator.runtime.connection;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/**
 * Replaces the non-ASCII characters in fabric8's HTTP watches with JSON escapes.
 *
 * <p>fabric8 7 decodes each chunk of such a watch on its own, and reads the decoder's whole array. That adds a NUL for
 * each UTF-8 continuation byte, and destroys a character that spans two chunks.
 */
final class AsciiWatchEvents implements Interceptor {

    static final String INTERCEPTOR_NAME = "ascii-watch-events";

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
        String query = request.uri().getRawQuery();
        // Davit's own watches, which read bytes, have an Accept header.
        boolean affected = query != null
                && query.contains("watch=true")
                && request.headers("Accept").isEmpty();
        return affected ? new EscapingConsumer(consumer) : consumer;
    }

    private static final class EscapingConsumer implements AsyncBody.Consumer<List<ByteBuffer>> {

        private final AsyncBody.Consumer<List<ByteBuffer>> delegate;
        private final CharsetDecoder decoder =
                StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
        private ByteBuffer undecodedBytes = ByteBuffer.allocate(0);

        EscapingConsumer(AsyncBody.Consumer<List<ByteBuffer>> delegate) {
            this.delegate = delegate;
        }

        @Override
        public void consume(List<ByteBuffer> chunks, AsyncBody body) throws Exception {
            delegate.consume(chunks.stream().map(this::escape).toList(), body);
        }

        private ByteBuffer escape(ByteBuffer chunk) {
            undecodedBytes = ByteBuffer.allocate(undecodedBytes.remaining() + chunk.remaining())
                    .put(undecodedBytes)
                    .put(chunk)
                    .flip();
            CharBuffer text = CharBuffer.allocate(undecodedBytes.remaining());
            decoder.decode(undecodedBytes, text, false);
            StringBuilder ascii = new StringBuilder(text.flip().remaining());
            while (text.hasRemaining()) {
                char character = text.get();
                if (character < 0x80) {
                    ascii.append(character);
                } else {
                    ascii.append("\\u").append(HexFormat.of().toHexDigits(character));
                }
            }
            return ByteBuffer.wrap(ascii.toString().getBytes(StandardCharsets.US_ASCII));
        }

        @Override
        public <U> U unwrap(Class<U> type) {
            return delegate.unwrap(type);
        }
    }
}
