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
    private final Condition changed = lock.newCondition();
    private final Deque<byte[]> pieces = new ArrayDeque<>();
    private final Backpressure backlog;
    private int taken;
    private boolean ended;

    /**
     * @param backlog the backpressure of the stream's connection
     */
    InboundStream(Backpressure backlog) {
        this.backlog = backlog;
    }

    /** Appends data without blocking. */
    void add(byte[] piece) {
        lock.lock();
        try {
            if (!ended && piece.length > 0) {
                pieces.add(piece);
                backlog.grow(piece.length);
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Signals the end of the stream. */
    void end() {
        lock.lock();
        try {
            ended = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Discards further data. */
    @Override
    public void close() {
        lock.lock();
        try {
            ended = true;
            pieces.forEach(piece -> backlog.shrink(piece.length));
            pieces.clear();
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
            while (pieces.isEmpty()) {
                if (ended) {
                    return -1;
                }
                changed.await();
            }
            byte[] piece = pieces.element();
            int count = Math.min(length, piece.length - taken);
            System.arraycopy(piece, taken, to, offset, count);
            taken += count;
            if (taken == piece.length) {
                pieces.remove();
                taken = 0;
                backlog.shrink(piece.length);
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
            return pieces.isEmpty() ? 0 : pieces.element().length - taken;
        } finally {
            lock.unlock();
        }
    }
}
