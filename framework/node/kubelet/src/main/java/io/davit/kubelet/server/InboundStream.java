package io.davit.kubelet.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Buffers the data that a client sends on one stream until it is read. */
final class InboundStream extends InputStream {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition dataAvailable = lock.newCondition();
    private final Deque<byte[]> chunks = new ArrayDeque<>();
    private final Backpressure backpressure;
    private int consumedBytes;
    private boolean finished;

    /**
     * @param backpressure the backpressure of the stream's connection
     */
    InboundStream(Backpressure backpressure) {
        this.backpressure = backpressure;
    }

    /** Appends data without blocking. */
    void append(byte[] chunk) {
        lock.lock();
        try {
            if (!finished && chunk.length > 0) {
                chunks.add(chunk);
                backpressure.onReceived(chunk.length);
                dataAvailable.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Signals the end of the stream. */
    void finish() {
        lock.lock();
        try {
            finished = true;
            dataAvailable.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Discards further data. */
    @Override
    public void close() {
        lock.lock();
        try {
            finished = true;
            chunks.forEach(chunk -> backpressure.onConsumed(chunk.length));
            chunks.clear();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        lock.lock();
        try {
            while (chunks.isEmpty()) {
                if (finished) {
                    return -1;
                }
                dataAvailable.await();
            }
            byte[] chunk = chunks.element();
            int count = Math.min(length, chunk.length - consumedBytes);
            System.arraycopy(chunk, consumedBytes, to, offset, count);
            consumedBytes += count;
            if (consumedBytes == chunk.length) {
                chunks.remove();
                consumedBytes = 0;
                backpressure.onConsumed(chunk.length);
            }
            return count;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the client disconnected");
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int available() {
        lock.lock();
        try {
            return chunks.isEmpty() ? 0 : chunks.element().length - consumedBytes;
        } finally {
            lock.unlock();
        }
    }
}
