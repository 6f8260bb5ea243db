package io.davit.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The baseline for durable writes: appends records to a preallocated file and calls fsync. */
final class FsyncBaseline {

    private static final int FILE_SIZE_BYTES = 64 << 20;

    private FsyncBaseline() {}

    /**
     * Appends records for the given time.
     *
     * @param batchSize the number of records per fsync, which is the best case for that many concurrent clients
     */
    static LoadResult run(Path directory, byte[] entry, int batchSize, Duration time) {
        Path file = directory.resolve("bare.log");
        List<Long> nanos = new ArrayList<>();
        long start = System.nanoTime();
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.READ)) {
            preallocate(channel);
            ByteBuffer buffer = ByteBuffer.allocateDirect(entry.length * batchSize);
            start = System.nanoTime();
            long position = 0;
            while (System.nanoTime() - start < time.toNanos()) {
                long writeStart = System.nanoTime();
                buffer.clear();
                for (int i = 0; i < batchSize; i++) {
                    buffer.put(entry);
                }
                buffer.flip();
                position = position + buffer.remaining() > FILE_SIZE_BYTES ? 0 : position;
                position += channel.write(buffer, position);
                channel.force(false);
                for (int i = 0; i < batchSize; i++) {
                    nanos.add(System.nanoTime() - writeStart);
                }
            }
        } catch (IOException e) {
            throw new BenchException("cannot write " + file + ": " + e.getMessage(), e);
        }
        Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new BenchException("cannot delete " + file + ": " + e.getMessage(), e);
        }
        return new LoadResult(
                nanos.size(),
                elapsed,
                Duration.ZERO,
                nanos.stream().mapToLong(Long::longValue).toArray());
    }

    private static void preallocate(FileChannel channel) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocateDirect(1 << 20);
        for (long at = 0; at < FILE_SIZE_BYTES; at += zeros.capacity()) {
            zeros.clear();
            channel.write(zeros, at);
        }
        channel.force(true);
    }
}
