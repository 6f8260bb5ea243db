package io.davit.repository.transfer;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary file that is used as memory which the kernel can reclaim. It starts as zeros, and grows on demand. */
public final class MappedFile implements AutoCloseable {

    private static final int WRITE_SIZE = 64 << 10;

    private final Arena arena = Arena.ofShared();
    private final RandomAccessFile file = openTemporaryFile();
    private MemorySegment segment = MemorySegment.NULL;

    /** Opens a file that has no name, so that a crash leaves nothing behind. */
    public static RandomAccessFile openTemporaryFile() {
        try {
            Path path = Files.createTempFile("davit-", null);
            RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
            if (!path.toFile().delete()) {
                path.toFile().deleteOnExit(); // Windows cannot delete an open file.
            }
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a view that stays valid until the file is closed. */
    public synchronized ByteBuffer slice(long offset, int length) {
        if (offset + length > segment.byteSize()) {
            grow(Math.max(offset + length, segment.byteSize() * 3 / 2));
        }
        return segment.asSlice(offset, length).asByteBuffer();
    }

    /** Writes the zeros, so that a full disk causes an exception here instead of a fault later. */
    private void grow(long size) {
        try {
            byte[] zeros = new byte[WRITE_SIZE];
            while (file.getFilePointer() < size) {
                file.write(zeros);
            }
            segment = file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, file.length(), arena);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() {
        try (file) {
            if (arena.scope().isAlive()) {
                arena.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
