package io.davit.locations.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Buffers a command's output until it is read. Applies backpressure: no further message is requested while the buffer
 * is full.
 */
final class CommandOutputStream extends InputStream {

    private static final int HIGH_WATERMARK_BYTES = 1 << 20;

    private final Runnable requestMore;
    private final Deque<ByteBuffer> buffers = new ArrayDeque<>();
    private int bufferedBytes;
    private boolean paused;
    private boolean finished;
    private boolean discarding;
    private @Nullable IOException failure;

    /**
     * @param requestMore requests the next message
     */
    CommandOutputStream(Runnable requestMore) {
        this.requestMore = requestMore;
    }

    synchronized void add(ByteBuffer message) {
        if (!discarding) {
            buffers.add(message);
            bufferedBytes += message.remaining();
        }
        notifyAll();
        if (bufferedBytes < HIGH_WATERMARK_BYTES) {
            requestMore.run();
        } else {
            paused = true;
        }
    }

    /** Discards all buffered and future output, so that the command never blocks on writing. */
    synchronized void discard() {
        discarding = true;
        buffers.clear();
        bufferedBytes = 0;
        if (paused) {
            paused = false;
            requestMore.run();
        }
    }

    /**
     * @param cause why the output is incomplete; null if it is complete
     */
    synchronized void finish(@Nullable IOException cause) {
        if (!finished) {
            finished = true;
            failure = cause;
            notifyAll();
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public synchronized int read(byte[] buffer, int offset, int length) throws IOException {
        while (buffers.isEmpty() && !finished) {
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while running a command");
            }
        }
        ByteBuffer first = buffers.peek();
        if (first == null) {
            if (failure != null) {
                throw failure;
            }
            return -1;
        }
        int read = Math.min(length, first.remaining());
        first.get(buffer, offset, read);
        bufferedBytes -= read;
        if (!first.hasRemaining()) {
            buffers.remove();
        }
        if (paused && bufferedBytes < HIGH_WATERMARK_BYTES / 2) {
            paused = false;
            requestMore.run();
        }
        return read;
    }
}
