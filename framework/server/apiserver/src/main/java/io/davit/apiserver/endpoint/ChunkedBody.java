package io.davit.apiserver.endpoint;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Queue;
import reactor.core.publisher.Flux;

/** A large body that is assembled from many small parts and released as it is sent. */
final class ChunkedBody {

    private static final int CHUNK_SIZE_BYTES = 256 * 1024;

    private final Queue<byte[]> fullChunks = new ArrayDeque<>();
    private final ByteArrayOutputStream currentChunk = new ByteArrayOutputStream(1024);
    private long length;

    void append(byte[] part) {
        length += part.length;
        currentChunk.writeBytes(part);
        if (currentChunk.size() >= CHUNK_SIZE_BYTES) {
            fullChunks.add(currentChunk.toByteArray());
            currentChunk.reset();
        }
    }

    long length() {
        return length;
    }

    /** Emits the body. May be called only once. */
    Flux<byte[]> drain() {
        if (currentChunk.size() > 0) {
            fullChunks.add(currentChunk.toByteArray());
        }
        return Flux.generate(sink -> {
            byte[] next = fullChunks.poll();
            if (next == null) {
                sink.complete();
            } else {
                sink.next(next);
            }
        });
    }
}
