package io.davit.storage.embedded;

import io.davit.storage.StoreException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Maintains a reserve of free disk space. Writes are rejected before the disk is too full for RocksDB to flush accepted
 * writes or compact its SST files, and are accepted again once space is available.
 */
final class DiskSpaceCheck implements WriteSequencer.SpaceCheck {

    private final DataDirectory directory;
    private final FileStore fileStore;
    private final RocksDatabase rocks;
    private volatile CompactionEstimate compactionEstimate = new CompactionEstimate(-1, 0);

    /** The maximum output size of a RocksDB compaction, valid for one generation of SST files. */
    private record CompactionEstimate(long generation, long maxBytes) {}

    private DiskSpaceCheck(DataDirectory directory, FileStore fileStore, RocksDatabase rocks) {
        this.directory = directory;
        this.fileStore = fileStore;
        this.rocks = rocks;
    }

    static DiskSpaceCheck of(DataDirectory directory, RocksDatabase rocks) throws IOException {
        return new DiskSpaceCheck(directory, Files.getFileStore(directory.path()), rocks);
    }

    @Override
    public @Nullable StoreException checkFreeSpace() {
        try {
            long free = fileStore.getUsableSpace();
            long compactionBytes = maxCompactionBytes();
            return free >= rocks.unflushedBytes() + compactionBytes ? null : checkFreeSpace(free, compactionBytes);
        } catch (IOException | RocksDBException e) {
            return new StoreException(
                    "cannot determine the free disk space for " + directory.path() + ": " + e + "; check the disk", e);
        }
    }

    /* A merge that is under way takes its space out of the reserve, which was kept for it. */
    private @Nullable StoreException checkFreeSpace(long free, long compactionBytes)
            throws IOException, RocksDBException {
        long tables = rocks.sstBytes();
        long merging = Math.max(0, sstBytesOnDisk() - tables);
        long reserve = rocks.unflushedBytes() + Math.max(0, Math.min(compactionBytes, tables) - merging);
        return free >= reserve ? null : diskFullError(free, reserve);
    }

    private long maxCompactionBytes() throws RocksDBException {
        long generation = rocks.superVersionNumber();
        if (compactionEstimate.generation() != generation) {
            compactionEstimate = new CompactionEstimate(generation, rocks.maxCompactionBytes());
        }
        return compactionEstimate.maxBytes();
    }

    /** Returns the total size of all SST files, including those that are still being written. */
    private long sstBytesOnDisk() throws IOException {
        long size = 0;
        try (DirectoryStream<Path> tables = Files.newDirectoryStream(directory.databaseDirectory(), "*.sst")) {
            for (Path table : tables) {
                size += table.toFile().length();
            }
        }
        return size;
    }

    private StoreException diskFullError(long free, long reserve) {
        return new StoreException(
                "the disk of " + directory.path() + " is full: " + (free >> 10) + " KiB are free, " + (reserve >> 10)
                        + " KiB must stay in reserve; free some space to resume writes (deletions are still accepted)");
    }
}
