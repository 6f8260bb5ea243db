package io.davit.storage.embedded;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A memory-mapped file next to the database that records what is known to be durable: the latest acknowledged revision,
 * and the position of RocksDB's manifest.
 *
 * <p>It is updated only after the data is on disk, so it is never ahead of the database. It needs no sync: it survives
 * a process crash, and after a power failure it is merely behind. A database that is behind the marker has lost
 * acknowledged writes. This detects corruption that looks like an incomplete last write, such as a truncated log.
 *
 * <p>RocksDB cannot detect that itself. It recycles its log files, which makes a sync twice as fast, so the tail of a
 * log always looks corrupt, and recovery silently stops at the first invalid record.
 */
final class DurabilityMarker implements AutoCloseable {

    private static final int REVISION_OFFSET = 0;
    private static final int MANIFEST_NUMBER_OFFSET = 8;
    private static final int MANIFEST_SIZE_OFFSET = 16;
    private static final int FILE_SIZE_BYTES = 24;

    private final MappedByteBuffer buffer;

    private DurabilityMarker(MappedByteBuffer buffer) {
        this.buffer = buffer;
    }

    /** Creates the file and syncs it to disk. */
    static void create(Path file, long revision) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            channel.write(ByteBuffer.allocate(FILE_SIZE_BYTES).putLong(REVISION_OFFSET, revision));
            channel.force(true);
        }
    }

    /**
     * @throws DamagedException if the file is truncated or corrupt
     */
    static DurabilityMarker open(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            if (channel.size() != FILE_SIZE_BYTES) {
                throw new DamagedException("the data in " + file.getParent() + " is damaged: " + file + " has "
                        + channel.size() + " bytes instead of " + FILE_SIZE_BYTES);
            }
            return new DurabilityMarker(channel.map(MapMode.READ_WRITE, 0, FILE_SIZE_BYTES));
        }
    }

    long revision() {
        return buffer.getLong(REVISION_OFFSET);
    }

    ManifestPosition manifestPosition() {
        return new ManifestPosition(buffer.getLong(MANIFEST_NUMBER_OFFSET), buffer.getLong(MANIFEST_SIZE_OFFSET));
    }

    void advance(long revision) {
        buffer.putLong(REVISION_OFFSET, revision);
    }

    /* In this order a process that ends in between leaves a claim that is too small, never one that is too large. */
    void advance(ManifestPosition manifestPosition) {
        if (manifestPosition.number() != buffer.getLong(MANIFEST_NUMBER_OFFSET)) {
            buffer.putLong(MANIFEST_SIZE_OFFSET, 0);
            buffer.putLong(MANIFEST_NUMBER_OFFSET, manifestPosition.number());
        }
        buffer.putLong(MANIFEST_SIZE_OFFSET, manifestPosition.size());
    }

    @Override
    public void close() {
        buffer.force();
    }
}
