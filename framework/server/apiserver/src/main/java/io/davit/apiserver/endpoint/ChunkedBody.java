package io.davit.apiserver.endpoint;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Queue;
import reactor.core.publisher.Flux;

/** A large body that is assembled from many small parts and released as it is sent. */
final class ChunkedBody {

    private static final int SIZE = 256 * 1024;

    private final Queue<byte[]> full = new ArrayDeque<>();
    private final ByteArrayOutputStream last = new ByteArrayOutputStream(1024);
    private long length;

    void add(byte[] part) {
        length += part.length;
        last.writeBytes(part);
        if (last.size() >= SIZE) {
            full.add(last.toByteArray());
            last.reset();
        }
    }

    long length() {
        return length;
    }

    /** Emits the body. May be called only once. */
    Flux<byte[]> send() {
        if (last.size() > 0) {
            full.add(last.toByteArray());
        }
        return Flux.generate(sink -> {
            byte[] next = full.poll();
            if (next == null) {
                sink.complete();
            } else {
                sink.next(next);
            }
        });
    }
}
