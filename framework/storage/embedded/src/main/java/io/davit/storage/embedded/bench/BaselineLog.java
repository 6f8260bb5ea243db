package io.davit.storage.embedded.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** A minimal append-and-sync log with group commit, used as the benchmark's baseline. */
final class BaselineLog implements AutoCloseable {

    private static final int BUFFER_SIZE = 1 << 20;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition syncCompleted = lock.newCondition();
    private final FileChannel file;
    private final long capacityBytes;
    private ByteBuffer activeBuffer = ByteBuffer.allocateDirect(BUFFER_SIZE);
    private ByteBuffer flushingBuffer = ByteBuffer.allocateDirect(BUFFER_SIZE);
    private long appendedSequence;
    private long durableSequence;
    private boolean syncing;

    private BaselineLog(FileChannel file, long capacityBytes) {
        this.file = file;
        this.capacityBytes = capacityBytes;
    }

    /** Creates a log that grows with every append, so that each sync also updates the file size. */
    static BaselineLog growing(Path path) throws IOException {
        return new BaselineLog(
                FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), Long.MAX_VALUE);
    }

    /** Creates a log that overwrites a preallocated file, which is the cheapest possible durable write. */
    static BaselineLog preallocated(Path path, int size) throws IOException {
        FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        for (int written = 0; written < size; written += BUFFER_SIZE) {
            file.write(ByteBuffer.allocate(BUFFER_SIZE));
        }
        file.force(true);
        file.position(0);
        return new BaselineLog(file, size);
    }

    void append(byte[] record) throws IOException {
        lock.lock();
        try {
            activeBuffer.put(record);
            long sequence = ++appendedSequence;
            while (durableSequence < sequence) {
                if (syncing) {
                    syncCompleted.awaitUninterruptibly();
                } else {
                    flushAndSync();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private void flushAndSync() throws IOException {
        ByteBuffer batch = activeBuffer;
        activeBuffer = flushingBuffer;
        flushingBuffer = batch;
        long upTo = appendedSequence;
        syncing = true;
        lock.unlock();
        try {
            batch.flip();
            if (file.position() + batch.remaining() > capacityBytes) {
                file.position(0);
            }
            while (batch.hasRemaining()) {
                file.write(batch);
            }
            batch.clear();
            file.force(false);
        } finally {
            lock.lock();
            syncing = false;
            durableSequence = upTo;
            syncCompleted.signalAll();
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
