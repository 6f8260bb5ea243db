package io.davit.etcdfile;

import io.davit.etcdfile.Finding.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Buffered random access to a snapshot file: the database, followed by a SHA-256 checksum if the file size indicates
 * one. Numbers are little-endian, as on every platform that etcd supports.
 */
final class SnapshotFile implements Closeable {

    static final int CHECKSUM_SIZE = 32;

    /** Every page size is a multiple of this. */
    private static final int SECTOR_SIZE = 512;

    private static final int CHUNK_SIZE = 256 * 1024;

    /** The read size after a seek. It grows during sequential reads. */
    private static final int MIN_READ_SIZE = 4 * 1024;

    private static final int MAX_READ_SIZE = 64 * 1024;

    private final Path path;
    private final FileChannel channel;
    private final long size;
    private final ByteBuffer readBuffer = ByteBuffer.allocateDirect(MAX_READ_SIZE)
            .order(ByteOrder.LITTLE_ENDIAN)
            .limit(0);
    private long readBufferOffset;
    private int readAheadBytes = MIN_READ_SIZE;

    private SnapshotFile(Path path, FileChannel channel, long size) {
        this.path = path;
        this.channel = channel;
        this.size = size;
    }

    static SnapshotFile open(Path path) throws IOException {
        FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
        try {
            return new SnapshotFile(path, channel, channel.size());
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    boolean hasChecksum() {
        return size % SECTOR_SIZE == CHECKSUM_SIZE;
    }

    /** Returns the size of the database, without the checksum. */
    long databaseSize() {
        return hasChecksum() ? size - CHECKSUM_SIZE : size;
    }

    int readU16(long fileOffset) {
        return readBuffer.getShort(fillReadBuffer(fileOffset, Short.BYTES)) & 0xffff;
    }

    long readU32(long fileOffset) {
        return readBuffer.getInt(fillReadBuffer(fileOffset, Integer.BYTES)) & 0xffffffffL;
    }

    long readS64(long fileOffset) {
        return readBuffer.getLong(fillReadBuffer(fileOffset, Long.BYTES));
    }

    int readU8(long fileOffset) {
        return readBuffer.get(fillReadBuffer(fileOffset, 1)) & 0xff;
    }

    byte[] readBytes(long fileOffset, int length) {
        if (length > MAX_READ_SIZE - MIN_READ_SIZE) {
            requireInBounds(fileOffset, length);
            ByteBuffer bytes = ByteBuffer.allocate(length);
            read(bytes, fileOffset);
            return bytes.array();
        }
        byte[] bytes = new byte[length];
        if (length > 0) {
            readBuffer.get(fillReadBuffer(fileOffset, length), bytes);
        }
        return bytes;
    }

    /** Fills the buffer from the file, starting at an offset. Thread-safe. */
    void read(ByteBuffer buffer, long fileOffset) {
        try {
            long next = fileOffset;
            int limit = buffer.limit();
            while (buffer.position() < limit) {
                // The JDK copies through a temporary buffer of the requested size.
                buffer.limit(Math.min(limit, buffer.position() + CHUNK_SIZE));
                int read = channel.read(buffer, next);
                if (read < 0) {
                    throw truncationError(next);
                }
                next += read;
            }
        } catch (IOException e) {
            throw new DamagedException(
                    Kind.UNREADABLE, path + " cannot be read at byte " + fileOffset + ": " + e.getMessage(), e);
        }
    }

    /**
     * @param problem the problem at that offset, phrased as the end of a sentence
     */
    DamagedException corruptionError(Kind kind, long fileOffset, String problem) {
        return new DamagedException(kind, path + " is damaged at byte " + fileOffset + ": " + problem);
    }

    DamagedException corruptionError(long fileOffset, String problem) {
        return corruptionError(Kind.STRUCTURE, fileOffset, problem);
    }

    /**
     * @param problem a problem of the whole file, phrased to follow the file name in a sentence
     */
    DamagedException invalidFileError(Kind kind, String problem) {
        return new DamagedException(kind, path + " " + problem);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** Returns the position of these bytes in the read buffer. */
    private int fillReadBuffer(long fileOffset, int length) {
        long offset = fileOffset - readBufferOffset;
        if (offset >= 0 && offset + length <= readBuffer.limit()) {
            return (int) offset;
        }
        requireInBounds(fileOffset, length);
        long start = fileOffset - fileOffset % MIN_READ_SIZE;
        boolean isSequential = start >= readBufferOffset && start <= readBufferOffset + readBuffer.limit();
        readAheadBytes = isSequential ? Math.min(MAX_READ_SIZE, readAheadBytes * 2) : MIN_READ_SIZE;
        long end = Math.max(fileOffset + length, Math.min(start + readAheadBytes, databaseSize()));
        readBufferOffset = start;
        readBuffer.clear().limit((int) (end - start));
        try {
            read(readBuffer, start);
        } catch (DamagedException e) {
            readBuffer.limit(0);
            throw e;
        }
        return (int) (fileOffset - start);
    }

    private void requireInBounds(long fileOffset, int length) {
        if (fileOffset < 0 || length < 0 || fileOffset > databaseSize() - length) {
            throw truncationError(databaseSize());
        }
    }

    private DamagedException truncationError(long end) {
        return invalidFileError(
                Kind.CUT_OFF, "is truncated: it ends at byte " + end + ", in the middle of the database");
    }
}
