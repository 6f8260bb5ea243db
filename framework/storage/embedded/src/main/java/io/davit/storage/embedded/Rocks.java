package io.davit.storage.embedded;

import io.davit.storage.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
 * An open RocksDB. Whoever uses it keeps it from being closed meanwhile: using a closed one would end the process.
 *
 * <p>The write-ahead log's files are reused, so that a sync need not also write the file's new size. Their old content then looks like a
 * damaged tail, and recovery has to stop at it; that nothing acknowledged is behind it, {@link NewestMark} tells.
 */
final class Rocks implements AutoCloseable {

    private static final long LEAST_BUFFER = 1L << 20;
    private static final long MOST_BUFFER = 16L << 20;
    private static final int BUFFERS = 3;

    /* A small disk has small buffers, tables and logs, so that the room that is kept for them is a small part of it. */
    private static final long DISK_FOR_EACH = 128;

    /* In buffers: the tables that are merged at a time, which are in two places until that is done. */
    private static final int FLUSHED_TABLES = 8;
    private static final int MERGED_TABLES = 8;
    private static final int MERGE = FLUSHED_TABLES + MERGED_TABLES + 4;

    private static final long BLOCK_CACHE = 16L << 20;

    static {
        NativeLibrary.load();
    }

    private final ReentrantReadWriteLock use = new ReentrantReadWriteLock();
    private final LRUCache cache = new LRUCache(BLOCK_CACHE);
    private final BloomFilter filter = new BloomFilter(10);
    private final Options options = new Options();
    private final WriteOptions durable = new WriteOptions().setSync(true);
    private final CompactRangeOptions reclaiming = new CompactRangeOptions();
    private final WriteOptions lazy = new WriteOptions();
    private final RocksDB db;
    private final Path directory;
    private final long buffer;
    private boolean closed;

    private Rocks(Path directory, boolean create, boolean whatIsLeft, long disk) throws RocksDBException {
        this.directory = directory;
        this.buffer = Math.clamp(disk / DISK_FOR_EACH, LEAST_BUFFER, MOST_BUFFER);
        options.setCreateIfMissing(create)
                .setWriteBufferSize(buffer)
                .setMaxWriteBufferNumber(BUFFERS)
                .setRecycleLogFileNum(3)
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                // A log that turns out to be damaged stays as it is found.
                .setAvoidFlushDuringRecovery(true)
                .setBestEffortsRecovery(whatIsLeft)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setMaxBackgroundJobs(2)
                .setLevel0FileNumCompactionTrigger(FLUSHED_TABLES)
                .setMaxBytesForLevelBase(MERGED_TABLES * buffer)
                .setTargetFileSizeBase(buffer)
                .setMaxCompactionBytes(MERGE * buffer)
                .setKeepLogFileNum(2)
                .setMaxLogFileSize(1 << 20)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setStatsDumpPeriodSec(0)
                .setTableFormatConfig(
                        new BlockBasedTableConfig().setBlockCache(cache).setFilterPolicy(filter));
        db = RocksDB.open(options, directory.toString());
    }

    static Rocks open(Path directory, boolean create) throws RocksDBException {
        return new Rocks(directory, create, false, disk(directory));
    }

    /** Opens a database of which files are missing as it was when it needed only those that are there. Its log is lost. */
    static Rocks openWhatIsLeft(Path directory) throws RocksDBException {
        return new Rocks(directory, false, true, disk(directory));
    }

    private static long disk(Path directory) {
        try {
            return Files.getFileStore(directory).getTotalSpace();
        } catch (IOException e) {
            // then opening the database fails too, and says why
            return 0;
        }
    }

    /** What may be done with an open database. */
    @FunctionalInterface
    interface Use<T> {
        T apply(RocksDB db) throws RocksDBException;
    }

    <T> T use(Use<T> use) {
        this.use.readLock().lock();
        try {
            if (closed) {
                throw closedException();
            }
            return use.apply(db);
        } catch (RocksDBException e) {
            throw unreadable(e);
        } finally {
            this.use.readLock().unlock();
        }
    }

    /** Reads through an iterator, which shows one state. */
    <T> T iterate(Function<RocksIterator, T> read) {
        return use(db -> {
            try (RocksIterator rows = db.newIterator()) {
                T result = read.apply(rows);
                rows.status();
                return result;
            }
        });
    }

    /** Reads a lot, once, so it does not push everything else out of the cache. */
    <T> T scan(Function<RocksIterator, T> read) {
        return use(db -> {
            try (ReadOptions once = new ReadOptions().setFillCache(false).setReadaheadSize(1 << 20);
                    RocksIterator rows = db.newIterator(once)) {
                T result = read.apply(rows);
                rows.status();
                return result;
            }
        });
    }

    /** Reads one state, with gets and iterators. */
    <T> T snapshot(Use2<T> read) {
        return use(db -> {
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

    /** What may be done with a snapshot. */
    @FunctionalInterface
    interface Use2<T> {
        T apply(RocksDB db, ReadOptions at, RocksIterator rows) throws RocksDBException;
    }

    /** Writes and waits until the disk has it. */
    void writeDurably(WriteBatch batch) throws RocksDBException {
        db.write(durable, batch);
    }

    /** Writes without waiting for the disk; it gets there before, or with, the next durable write. */
    void writeLazily(WriteBatch batch) {
        use(db -> {
            db.write(lazy, batch);
            return true;
        });
    }

    /** As {@link #writeDurably}, for one row. */
    void putDurably(byte[] key, byte[] value) throws RocksDBException {
        db.put(durable, key, value);
    }

    /** As {@link #writeLazily}, for one row. */
    void putLazily(byte[] key, byte[] value) {
        use(db -> {
            db.put(lazy, key, value);
            return true;
        });
    }

    /** Lets what was read from the log be written into a table, beside everything else, so that the next start need not read it again. */
    void flushSoon() throws RocksDBException {
        try (FlushOptions soon = new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true)) {
            db.flush(soon);
        }
    }

    /** Gives the space of removed rows back now, and not when their tables come to be merged some day, if there is room to merge them. A close ends it. */
    void reclaim() {
        use(db -> {
            try {
                db.compactRange(db.getDefaultColumnFamily(), null, null, reclaiming);
            } catch (RocksDBException e) {
                if (!isDiskFull(e) && !isMergeTooLarge(e)) {
                    throw e;
                }
            }
            return true;
        });
    }

    /** Changes whenever the table of contents may have. */
    long generation() throws RocksDBException {
        return db.getLongProperty("rocksdb.current-super-version-number");
    }

    Contents contents() throws RocksDBException {
        RocksDB.LiveFiles live = db.getLiveFiles(false);
        for (String file : live.files) {
            if (file.contains("MANIFEST")) {
                return Contents.of(file, live.manifestFileSize);
            }
        }
        return Contents.NONE;
    }

    /** How much of what is accepted is only in memory at most, beside a log that is to be begun. */
    long unwritten() {
        return (BUFFERS + 1) * buffer;
    }

    /**
     * How much a merge of tables may write before it removes what it has merged. Merges are limited, except for the newest tables, which are merged all
     * at once with those below them; they pile up when merging is slower than writing.
     */
    long mostMerged() {
        long newest = 0;
        for (LevelMetaData level : db.getColumnFamilyMetaData().levels()) {
            newest += level.size();
            if (level.level() > 0 && level.size() > 0) {
                break;
            }
        }
        return Math.max(MERGE * buffer, newest);
    }

    /** The size of all tables that are complete. */
    long tables() throws RocksDBException {
        return db.getLongProperty("rocksdb.total-sst-files-size");
    }

    void checkpoint(Path copy) {
        use(db -> {
            try (Checkpoint checkpoint = Checkpoint.create(db)) {
                checkpoint.createCheckpoint(copy.toString());
            }
            return true;
        });
    }

    @Override
    public void close() {
        if (reclaiming.isOwningHandle()) {
            reclaiming.setCanceled(true);
        }
        use.writeLock().lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
            db.close();
            durable.close();
            lazy.close();
            reclaiming.close();
            options.close();
            filter.close();
            cache.close();
        } finally {
            use.writeLock().unlock();
        }
    }

    static StoreException closedException() {
        return new StoreException("the store is closed; open it again to go on");
    }

    static boolean isDiskFull(RocksDBException e) {
        Status status = e.getStatus();
        return status != null && status.getSubCode() == Status.SubCode.NoSpace;
    }

    /* RocksDB's CompactionTooLarge, which its Java API does not know. */
    private static boolean isMergeTooLarge(RocksDBException e) {
        Status status = e.getStatus();
        return status != null && status.getCode() == Status.Code.Undefined;
    }

    private StoreException unreadable(RocksDBException e) {
        if (isDiskFull(e)) {
            return new StoreException(
                    "the disk of " + directory + " is full: " + e.getMessage() + "; free some space", e);
        }
        return new StoreException(
                "cannot use the data in " + directory + ": " + e.getMessage()
                        + "; check the disk, or put a copy in its place",
                e);
    }
}
