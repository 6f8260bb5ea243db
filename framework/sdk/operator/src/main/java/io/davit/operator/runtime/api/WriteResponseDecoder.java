package io.davit.operator.runtime.api;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Decodes a written object once, although it arrives twice: in the response and in a watch event, in either order. Only
 * identical bytes yield the same instance, so a match is never wrong, and a miss costs only time.
 */
final class WriteResponseDecoder<T> {

    /** Bounds the objects that never arrive again, such as the response to a write that changed nothing. */
    static final int MAX_CACHED_BYTES = 128 << 10;

    /** Decodes one object. */
    interface Decoder<T> {
        T decode(byte[] source, int offset, int length) throws IOException;
    }

    private record Decoded<T>(ByteBuffer json, T object) {}

    private final Decoder<T> decoder;
    private final AtomicInteger inFlightWriteCount = new AtomicInteger();
    private final Lock lock = new ReentrantLock();
    private final Deque<Decoded<T>> recentlyDecoded = new ArrayDeque<>();
    private final AtomicInteger cachedBytes = new AtomicInteger();

    WriteResponseDecoder(Decoder<T> decoder) {
        this.decoder = decoder;
    }

    /** Runs a write, which must also decode its response. */
    T trackWrite(Supplier<T> request) {
        inFlightWriteCount.incrementAndGet();
        try {
            return request.get();
        } finally {
            inFlightWriteCount.decrementAndGet();
        }
    }

    /** Returns whether a watch event may be that of a write. */
    boolean expectsOwnWriteEvent() {
        return inFlightWriteCount.get() > 0 || cachedBytes.get() > 0;
    }

    /** Keeps a reference to the array. The lock covers decoding, because both copies usually arrive together. */
    T decode(byte[] source, int offset, int length) throws IOException {
        int size = length > 0 && source[offset + length - 1] == '\n' ? length - 1 : length;
        if (size > MAX_CACHED_BYTES || !expectsOwnWriteEvent()) {
            return decoder.decode(source, offset, size);
        }
        ByteBuffer json = ByteBuffer.wrap(source, offset, size);
        lock.lock();
        try {
            for (Iterator<Decoded<T>> each = recentlyDecoded.descendingIterator(); each.hasNext(); ) {
                Decoded<T> candidate = each.next();
                if (candidate.json().equals(json)) {
                    each.remove();
                    cachedBytes.addAndGet(-size);
                    return candidate.object();
                }
            }
            T object = decoder.decode(source, offset, size);
            if (inFlightWriteCount.get() > 0) {
                recentlyDecoded.add(new Decoded<>(json, object));
                cachedBytes.addAndGet(size);
                while (cachedBytes.get() > MAX_CACHED_BYTES) {
                    cachedBytes.addAndGet(-recentlyDecoded.remove().json().remaining());
                }
            }
            return object;
        } finally {
            lock.unlock();
        }
    }
}
