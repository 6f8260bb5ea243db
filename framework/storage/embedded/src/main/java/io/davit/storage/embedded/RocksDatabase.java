package io.davit.storage.embedded;

import io.davit.storage.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.LevelMetaData;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * An open RocksDB database. It cannot be closed while it is in use, because using a closed database would crash the
 * JVM.
 *
 * <p>Write-ahead log files are recycled, so that a sync does not have to update the file size. Their old content looks
 * like a corrupt tail, at which recovery must stop. {@link DurabilityMarker} verifies that no acknowledged write lies beyond
 * it.
 */
final class RocksDatabase implements AutoCloseable {

    private static final long MIN_BUFFER_BYTES = 1L << 20;
    private static final long MAX_BUFFER_BYTES = 16L << 20;
    private static final int WRITE_BUFFER_COUNT = 3;

    /* A small disk has small buffers, tables and logs, so that the space reserved for them is a small part of it. */
    private static final long DISK_TO_BUFFER_RATIO = 128;

    /* In buffers: the tables that are merged at a time, which are in two places until that is done. */
    private static final int LEVEL0_FILE_COUNT = 8;
    private static final int BASE_LEVEL_FILE_COUNT = 8;
    private static final int MAX_COMPACTION_FILES = LEVEL0_FILE_COUNT + BASE_LEVEL_FILE_COUNT + 4;

    private static final long STALL_POLL_NANOS = 1_000_000;
    private static final long BLOCK_CACHE_BYTES = 16L << 20;

    static {
        NativeLibrary.load();
    }

    private final ReentrantReadWriteLock closeLock = new ReentrantReadWriteLock();
    private final LRUCache blockCache = new LRUCache(BLOCK_CACHE_BYTES);
    private final BloomFilter bloomFilter = new BloomFilter(10);
    private final Options options = new Options();
    private final WriteOptions syncOptions = new WriteOptions().setSync(true);
    private final WriteOptions syncNoStallOptions =
            new WriteOptions().setSync(true).setNoSlowdown(true);
    private final CompactRangeOptions compactRangeOptions = new CompactRangeOptions();
    private final WriteOptions noSyncOptions = new WriteOptions();
    private final RocksDB db;
    private final Path directory;
    private final long writeBufferBytes;
    private boolean closed;

    private RocksDatabase(Path directory, boolean create, boolean bestEffort, long diskBytes) throws RocksDBException {
        this.directory = directory;
        this.writeBufferBytes = Math.clamp(diskBytes / DISK_TO_BUFFER_RATIO, MIN_BUFFER_BYTES, MAX_BUFFER_BYTES);
        options.setCreateIfMissing(create)
                .setWriteBufferSize(writeBufferBytes)
                .setMaxWriteBufferNumber(WRITE_BUFFER_COUNT)
                .setRecycleLogFileNum(3)
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                // Leaves a corrupt log unmodified.
                .setAvoidFlushDuringRecovery(true)
                .setBestEffortsRecovery(bestEffort)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setMaxBackgroundJobs(2)
                .setLevel0FileNumCompactionTrigger(LEVEL0_FILE_COUNT)
                .setMaxBytesForLevelBase(BASE_LEVEL_FILE_COUNT * writeBufferBytes)
                .setTargetFileSizeBase(writeBufferBytes)
                .setMaxCompactionBytes(MAX_COMPACTION_FILES * writeBufferBytes)
                .setKeepLogFileNum(2)
                .setMaxLogFileSize(1 << 20)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setStatsDumpPeriodSec(0)
                .setTableFormatConfig(
                        new BlockBasedTableConfig().setBlockCache(blockCache).setFilterPolicy(bloomFilter));
        db = RocksDB.open(options, directory.toString());
    }

    static RocksDatabase open(Path directory, boolean create) throws RocksDBException {
        return new RocksDatabase(directory, create, false, totalDiskBytes(directory));
    }

    /**
     * Opens a database with missing files at the latest state that the remaining files support. The write-ahead log is
     * lost.
     */
    static RocksDatabase openBestEffort(Path directory) throws RocksDBException {
        return new RocksDatabase(directory, false, true, totalDiskBytes(directory));
    }

    private static long totalDiskBytes(Path directory) {
        try {
            return Files.getFileStore(directory).getTotalSpace();
        } catch (IOException e) {
            // Opening the database will fail too, and report the cause.
            return 0;
        }
    }

    /** An operation on the open database. */
    @FunctionalInterface
    interface Operation<T> {
        T apply(RocksDB db) throws RocksDBException;
    }

    <T> T execute(Operation<T> operation) {
        this.closeLock.readLock().lock();
        try {
            if (closed) {
                throw closedException();
            }
            return operation.apply(db);
        } catch (RocksDBException e) {
            throw readError(e);
        } finally {
            this.closeLock.readLock().unlock();
        }
    }

    /** Reads with an iterator over a consistent view. */
    <T> T iterate(Function<RocksIterator, T> read) {
        return execute(db -> {
            try (RocksIterator rows = db.newIterator()) {
                T result = read.apply(rows);
                rows.status();
                return result;
            }
        });
    }

    /** Reads with an iterator that does not fill the block cache, for large one-time scans. */
    <T> T iterateWithoutCaching(Function<RocksIterator, T> read) {
        return execute(db -> {
            try (ReadOptions once = new ReadOptions().setFillCache(false).setReadaheadSize(1 << 20);
                    RocksIterator rows = db.newIterator(once)) {
                T result = read.apply(rows);
                rows.status();
                return result;
            }
        });
    }

    /** Reads from a consistent snapshot, with both gets and iterators. */
    <T> T readFromSnapshot(SnapshotOperation<T> read) {
        return execute(db -> {
            Snapshot snapshot = db.getSnapshot();
            try (ReadOptions at = new ReadOptions().setSnapshot(snapshot);
                    RocksIterator rows = db.newIterator(at)) {
                T result = read.apply(db, at, rows);
                rows.status();
                return result;
            } finally {
                db.releaseSnapshot(snapshot);
            }
        });
    }

    /** An operation on a snapshot. */
    @FunctionalInterface
    interface SnapshotOperation<T> {
        T apply(RocksDB db, ReadOptions at, RocksIterator rows) throws RocksDBException;
    }

    /**
     * Writes the batch and syncs it to disk. It polls during a write stop, because a write that waits inside RocksDB
     * does not fail when the pending flush runs out of space.
     */
    void writeDurably(WriteBatch batch) throws RocksDBException {
        while (!tryWriteDurably(batch)) {
            if (db.getLongProperty("rocksdb.is-write-stopped") == 0) {
                db.write(syncOptions, batch); // only throttled
                return;
            }
            LockSupport.parkNanos(STALL_POLL_NANOS);
        }
    }

    private boolean tryWriteDurably(WriteBatch batch) throws RocksDBException {
        try {
            db.write(syncNoStallOptions, batch);
            return true;
        } catch (RocksDBException e) {
            if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
                throw e;
            }
            return false;
        }
    }

    /** Writes the batch without a sync. It becomes durable no later than the next synced write. */
    void writeWithoutSync(WriteBatch batch) {
        execute(db -> {
            db.write(noSyncOptions, batch);
            return true;
        });
    }

    /** Like {@link #writeDurably}, for a single row. */
    void putDurably(byte[] key, byte[] value) throws RocksDBException {
        db.put(syncOptions, key, value);
    }

    /** Like {@link #writeWithoutSync}, for a single row. */
    void putWithoutSync(byte[] key, byte[] value) {
        execute(db -> {
            db.put(noSyncOptions, key, value);
            return true;
        });
    }

    /** Flushes the recovered log to an SST file in the background, so that the next start need not replay it. */
    void flushAsync() throws RocksDBException {
        try (FlushOptions flushOptions =
                new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true)) {
            db.flush(flushOptions);
        }
    }

    /**
     * Runs a RocksDB compaction to reclaim the space of deleted rows now, if the disk has enough free space.
     * Closing the database cancels it.
     */
    void reclaimSpace() {
        execute(db -> {
            try {
                db.compactRange(db.getDefaultColumnFamily(), null, null, compactRangeOptions);
            } catch (RocksDBException e) {
                if (!isDiskFull(e) && !isCompactionTooLarge(e)) {
                    throw e;
                }
            }
            return true;
        });
    }

    /** Returns a number that changes whenever the manifest may have changed. */
    long superVersionNumber() throws RocksDBException {
        return db.getLongProperty("rocksdb.current-super-version-number");
    }

    ManifestPosition manifestPosition() throws RocksDBException {
        RocksDB.LiveFiles live = db.getLiveFiles(false);
        for (String file : live.files) {
            if (file.contains("MANIFEST")) {
                return ManifestPosition.of(file, live.manifestFileSize);
            }
        }
        return ManifestPosition.NONE;
    }

    /** Returns an upper bound on the bytes needed to flush the memtables and start a new log file. */
    long unflushedBytes() {
        return (WRITE_BUFFER_COUNT + 1) * writeBufferBytes;
    }

    /**
     * Returns an upper bound on the bytes that a RocksDB compaction writes before it deletes its inputs. Compactions
     * are limited in size, except that all level 0 files are compacted at once with the next level, and these
     * accumulate if compaction is slower than writing.
     */
    long maxCompactionBytes() {
        long newest = 0;
        for (LevelMetaData level : db.getColumnFamilyMetaData().levels()) {
            newest += level.size();
            if (level.level() > 0 && level.size() > 0) {
                break;
            }
        }
        return Math.max(MAX_COMPACTION_FILES * writeBufferBytes, newest);
    }

    /** Returns the total size of all completed SST files. */
    long sstBytes() throws RocksDBException {
        return db.getLongProperty("rocksdb.total-sst-files-size");
    }

    void checkpoint(Path copy) {
        execute(db -> {
            try (Checkpoint checkpoint = Checkpoint.create(db)) {
                checkpoint.createCheckpoint(copy.toString());
            }
            return true;
        });
    }

    @Override
    public void close() {
        if (compactRangeOptions.isOwningHandle()) {
            compactRangeOptions.setCanceled(true);
        }
        closeLock.writeLock().lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
            db.close();
            syncOptions.close();
            syncNoStallOptions.close();
            noSyncOptions.close();
            compactRangeOptions.close();
            options.close();
            bloomFilter.close();
            blockCache.close();
        } finally {
            closeLock.writeLock().unlock();
        }
    }

    static StoreException closedException() {
        return new StoreException("the store is closed");
    }

    static boolean isDiskFull(RocksDBException e) {
        Status status = e.getStatus();
        return status != null && status.getSubCode() == Status.SubCode.NoSpace;
    }

    /* RocksDB's CompactionTooLarge, which its Java API does not know. */
    private static boolean isCompactionTooLarge(RocksDBException e) {
        Status status = e.getStatus();
        return status != null && status.getCode() == Status.Code.Undefined;
    }

    private StoreException readError(RocksDBException e) {
        if (isDiskFull(e)) {
            return new StoreException(
                    "the disk of " + directory + " is full: " + e.getMessage() + "; free some space", e);
        }
        return new StoreException(
                "cannot use the data in " + directory + ": " + e.getMessage()
                        + "; check the disk, or restore a snapshot",
                e);
    }
}
