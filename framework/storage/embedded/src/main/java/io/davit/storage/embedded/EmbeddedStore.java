package io.davit.storage.embedded;

import io.davit.model.file.PortableFiles;
import io.davit.storage.Archive;
import io.davit.storage.CheckpointStore;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.FutureRevisionException;
import io.davit.storage.Outcome;
import io.davit.storage.Page;
import io.davit.storage.Scan;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.Subscription;
import io.davit.storage.WatchListener;
import io.davit.storage.restore.Lineage;
import io.davit.storage.restore.RestoredRevisions;
import io.davit.storage.watch.Watches;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * The embedded engine, which stores the data of one process in one directory with RocksDB. An acknowledged write is on
 * disk.
 *
 * <p>Failures never lose acknowledged writes, and are reported in one line that names the directory:
 * <ul>
 * <li>Opening fails if the directory cannot be created or written to, belongs to another program, has a newer format,
 * is corrupt, or is in use by another process.</li>
 * <li>If the disk is full or nearly full, writes are rejected until space is available. Reads continue.</li>
 * <li>If a write or sync fails for another reason, the state on disk is unknown, so all writes are rejected until the
 * store is reopened. Reads of acknowledged data continue.</li>
 * </ul>
 */
public final class EmbeddedStore implements Store, CheckpointStore {

    /* More writes than fit into the buffers that are not yet in sorted tables. Only those can have holes that RocksDB does not notice. */
    private static final long MAX_UNFLUSHED_REVISIONS = 500_000;

    private final DataDirectory directory;
    private final RocksDatabase rocks;
    private final DurabilityMarker durabilityMarker;
    private final ReadableRevisions revisions;
    private final RevisionReader reader;
    private final Watches watches;
    private final WriteSequencer sequencer;
    private final CompactionSweep compactionSweep;
    private final WriteSequencer.SpaceCheck spaceCheck;
    private final Object compactionLock = new Object();

    private volatile boolean closed;
    private long recordedSuperVersion;

    private EmbeddedStore(
            DataDirectory directory, RocksDatabase rocks, DurabilityMarker durabilityMarker, TestHooks hooks)
            throws IOException, RocksDBException {
        this.directory = directory;
        this.rocks = rocks;
        this.durabilityMarker = durabilityMarker;
        this.revisions = recoverRevisions(directory, rocks, durabilityMarker);
        this.reader = new RevisionReader(rocks, revisions);
        this.watches = new Watches(revisions.visibleRevision, reader::replay);
        this.compactionSweep = new CompactionSweep(rocks);
        this.spaceCheck = hooks.spaceCheck(directory, rocks);
        this.sequencer = new WriteSequencer(
                reader, revisions, watches, this::markDurable, hooks.committer(rocks), spaceCheck, this::writeError);
        recordManifestPosition();
    }

    /** Hooks with which tests inject disk failures. */
    interface TestHooks {

        default WriteSequencer.Committer committer(RocksDatabase rocks) {
            return rocks::writeDurably;
        }

        default WriteSequencer.SpaceCheck spaceCheck(DataDirectory directory, RocksDatabase rocks) throws IOException {
            return DiskSpaceCheck.of(directory, rocks);
        }
    }

    /**
     * Opens the store in this directory, creating an empty one if there is none.
     *
     * @throws StoreException if the directory cannot be used; the message gives the cause and the remedy
     */
    public static EmbeddedStore open(Path directory) {
        return open(directory, new TestHooks() {});
    }

    /**
     * Opens the store, and if it is corrupt, recovers it up to the last revision with complete data. Later revisions
     * are lost; the corrupt files are preserved in the data directory.
     *
     * @param reporter receives a one-line summary if a recovery took place
     * @throws StoreException if no revision can be recovered, or the directory cannot be used for another reason
     */
    public static EmbeddedStore openReadable(Path directory, Consumer<String> reporter) {
        try {
            return open(directory);
        } catch (DamagedException e) {
            String summary = StoreRecovery.recover(directory);
            try (EmbeddedStore store = open(directory)) {
                Lineage.REWIND.recordIn(store);
            }
            reporter.accept(summary);
            return open(directory);
        }
    }

    /**
     * Replaces the store in a directory with a snapshot written by {@link #checkpoint}. The store must not be open.
     *
     * @throws StoreException if the snapshot is invalid or corrupt, in which case nothing is changed
     */
    public static Restored restore(Path checkpointDirectory, Path directory) {
        return restore(checkpointDirectory, directory, 1);
    }

    /**
     * Like {@link #restore(Path, Path)}, but advances the revision by a minimum even if the clock is not that far ahead.
     *
     * @param revisionBump added to the highest revision of the snapshot and of the stores in the directory
     */
    public static Restored restore(Path checkpointDirectory, Path directory, long revisionBump) {
        if (revisionBump < 1) {
            throw new IllegalArgumentException("the revision bump must be at least 1, but is " + revisionBump);
        }
        return restore(
                checkpointDirectory,
                directory,
                highest -> RestoredRevisions.continueAfter(highest, revisionBump, Instant.now()));
    }

    /**
     * Like {@link #restore(Path, Path)}, for a caller that knows of other revisions.
     *
     * @param continuation returns the revision to continue from, which must exceed its argument: the highest revision
     *     of the snapshot and of the stores in the directory
     */
    public static Restored restore(Path checkpointDirectory, Path directory, LongUnaryOperator continuation) {
        return SnapshotRestorer.restore(checkpointDirectory, directory, continuation);
    }

    /**
     * The result of a restore.
     *
     * @param revision the snapshot's latest revision
     * @param replaced the directory to which the previous store was moved; null if there was none
     */
    public record Restored(long revision, @Nullable Path replaced) {}

    /**
     * Creates an empty store whose revisions continue after one that clients have seen in another store.
     *
     * @throws StoreException if a store already exists, or the directory cannot be used for another reason
     */
    public static EmbeddedStore createAfter(Path directory, long revision) {
        return open(directory, new TestHooks() {}, revision);
    }

    static EmbeddedStore open(Path path, TestHooks hooks) {
        return open(path, hooks, 0);
    }

    /**
     * @param previousRevision the last revision of the store that this one succeeds; 0 for none
     */
    private static EmbeddedStore open(Path path, TestHooks hooks, long previousRevision) {
        DataDirectory directory = DataDirectory.acquire(path);
        RocksDatabase rocks = null;
        try {
            boolean create = directory.isNew();
            if (!create && previousRevision > 0) {
                throw new StoreException(path + " already contains a store; specify a new directory");
            }
            if (!create) {
                rejectTruncatedManifest(directory);
            }
            Files.createDirectories(directory.databaseDirectory());
            rocks = RocksDatabase.open(directory.databaseDirectory(), create);
            if (create) {
                if (previousRevision > 0) {
                    // The previous store's history counts as compacted.
                    rocks.putDurably(RowFormat.COMPACTED_REVISION_KEY, RowFormat.encodeLong(previousRevision));
                }
                DurabilityMarker.create(directory.markerFile(), Math.max(1, previousRevision));
                directory.sync();
            }
            EmbeddedStore store =
                    new EmbeddedStore(directory, rocks, DurabilityMarker.open(directory.markerFile()), hooks);
            rocks.flushAsync();
            store.sequencer.start();
            return store;
        } catch (RocksDBException | IOException | RuntimeException e) {
            if (rocks != null) {
                rocks.close();
            }
            directory.close();
            throw switch (e) {
                case RocksDBException database -> openError(directory, database);
                case IOException io -> DataDirectory.unusableError(directory.path(), io);
                default -> (RuntimeException) e;
            };
        }
    }

    @Override
    public boolean isDiskFull() {
        requireOpen();
        return spaceCheck.checkFreeSpace() != null;
    }

    @Override
    public long revision() {
        requireOpen();
        return revisions.visibleRevision;
    }

    @Override
    public long compactedRevision() {
        requireOpen();
        return revisions.compactedRevision;
    }

    @Override
    public Optional<Entry> get(String key) {
        requireOpen();
        return reader.readLatest(key);
    }

    @Override
    public Optional<Entry> get(String key, long revision) {
        requireOpen();
        return reader.get(key, revision);
    }

    @Override
    public Page list(String prefix, @Nullable String after, int limit, long revision) {
        requireOpen();
        return reader.list(prefix, after, limit, revision);
    }

    @Override
    public <T> Scan<T> scan(String prefix, Function<Entry, T> mapper) {
        requireOpen();
        return reader.scan(prefix, mapper);
    }

    @Override
    public Outcome compareAndSet(String key, long expected, byte @Nullable [] value) {
        requireOpen();
        watches.requireNotTelling();
        return sequencer.submit(PendingWrite.prepare(reader, key, expected, value));
    }

    @Override
    public Subscription watch(String prefix, long revision, WatchListener listener) {
        requireOpen();
        if (revision < revisions.compactedRevision) {
            throw new CompactedException(revision, revisions.compactedRevision);
        }
        return watches.start(prefix, revision, listener);
    }

    @Override
    public void compact(long revision) {
        requireOpen();
        if (revision > revisions.visibleRevision) {
            throw new FutureRevisionException(revision, revisions.visibleRevision);
        }
        synchronized (compactionLock) {
            if (revision <= revisions.compactedRevision) {
                return;
            }
            saveCompactedRevision(revision);
            revisions.compactedRevision = revision;
            compactionSweep.sweepUpTo(revision);
            if (spaceCheck.checkFreeSpace() != null) {
                rocks.reclaimSpace();
            }
        }
    }

    @Override
    public void remember(byte[] value) {
        requireOpen();
        rocks.putWithoutSync(RowFormat.METADATA_KEY, value);
    }

    @Override
    public byte[] remembered() {
        requireOpen();
        byte[] found = rocks.execute(db -> db.get(RowFormat.METADATA_KEY));
        return found == null ? new byte[0] : found;
    }

    @Override
    public void checkpoint(Path checkpointDirectory) {
        requireOpen();
        try {
            long revision = revisions.visibleRevision;
            Files.createDirectory(checkpointDirectory, PortableFiles.ownerOnlyDirectory(checkpointDirectory));
            rocks.checkpoint(checkpointDirectory.resolve("db"));
            DurabilityMarker.create(checkpointDirectory.resolve("newest"), revision);
            DataDirectory.markInitialized(checkpointDirectory);
        } catch (IOException e) {
            throw new StoreException(
                    "cannot write a checkpoint into " + checkpointDirectory + ": " + e
                            + "; specify a directory that does not exist yet",
                    e);
        }
    }

    /** Stages the checkpoint on the database's disk, so that its SST files can be linked instead of copied. */
    @Override
    public void checkpoint(OutputStream out) throws IOException {
        requireOpen();
        Path temporary = Files.createTempDirectory(directory.path(), DataDirectory.TEMP_PREFIX);
        try {
            Archive.write(this, temporary.resolve("copy"), out);
        } finally {
            Archive.delete(temporary);
        }
    }

    @Override
    public Store openCheckpoint(Path checkpoint) {
        return open(checkpoint);
    }

    @Override
    public void close() {
        watches.requireNotTelling();
        synchronized (compactionLock) {
            if (closed) {
                return;
            }
            closed = true;
        }
        sequencer.close();
        watches.end(RocksDatabase.closedException());
        try {
            recordManifestPosition();
        } catch (RocksDBException e) {
            throw writeError(e);
        } finally {
            rocks.close();
            durabilityMarker.close();
            directory.close();
        }
    }

    void saveCompactedRevision(long revision) {
        rocks.putWithoutSync(RowFormat.COMPACTED_REVISION_KEY, RowFormat.encodeLong(revision));
    }

    private static ReadableRevisions recoverRevisions(
            DataDirectory directory, RocksDatabase rocks, DurabilityMarker marker) {
        long compacted = rocks.execute(db -> RowFormat.decodeLong(db.get(RowFormat.COMPACTED_REVISION_KEY)));
        long logged = rocks.iterate(EmbeddedStore::lastLoggedRevision);
        long newest = Math.max(1, Math.max(compacted, logged));
        if (newest < marker.revision()) {
            throw corruptionError(
                    directory,
                    describeCorruptLog(directory) + " ends at revision " + newest + ", but " + marker.revision()
                            + " was acknowledged");
        }
        long complete = Math.max(Math.max(1, compacted), newest - MAX_UNFLUSHED_REVISIONS);
        long missing = rocks.iterate(rows -> firstMissingRevision(rows, complete + 1, newest));
        if (missing != 0) {
            throw corruptionError(
                    directory, "revision " + missing + " is missing, although revision " + newest + " exists");
        }
        marker.advance(newest);
        return new ReadableRevisions(newest, compacted);
    }

    /* RocksDB removes tables that its manifest does not name, so this is checked before it opens the database. */
    private static void rejectTruncatedManifest(DataDirectory directory) throws IOException {
        try (DurabilityMarker marker = DurabilityMarker.open(directory.markerFile())) {
            ManifestPosition position = ManifestPosition.read(directory.databaseDirectory());
            if (position.isBehind(marker.manifestPosition())) {
                throw corruptionError(
                        directory,
                        ManifestPosition.findManifestFile(directory.databaseDirectory()) + " is missing or truncated");
            }
        }
    }

    private static String describeCorruptLog(DataDirectory directory) {
        try {
            Path log = WalScanner.findCorruptLog(directory.databaseDirectory());
            return log == null ? "the write-ahead log is missing, and the remaining data" : log.toString();
        } catch (IOException e) {
            return "the write-ahead log cannot be read (" + e + "), and the remaining data";
        }
    }

    /** Returns the first revision that is missing from the log, or 0 if the log is complete. */
    static long firstMissingRevision(RocksIterator rows, long from, long upTo) {
        long next = from;
        for (rows.seek(RowFormat.logKey(from)); next <= upTo; rows.next()) {
            if (!rows.isValid() || !RowFormat.isLogKey(rows.key()) || RowFormat.logRevision(rows.key()) != next) {
                return next;
            }
            next++;
        }
        return 0;
    }

    private static DamagedException corruptionError(DataDirectory directory, String problem) {
        return new DamagedException("the data in " + directory.path() + " is damaged: " + problem);
    }

    static long lastLoggedRevision(RocksIterator rows) {
        rows.seekForPrev(RowFormat.logKey(Long.MAX_VALUE));
        return rows.isValid() && RowFormat.isLogKey(rows.key()) ? RowFormat.logRevision(rows.key()) : 0;
    }

    private StoreException writeError(RocksDBException e) {
        String description = RocksDatabase.isDiskFull(e)
                ? "the disk of " + directory.path() + " is full: " + e.getMessage()
                : "cannot write to " + directory.path() + ": " + e.getMessage();
        String until = RocksDatabase.isDiskFull(e)
                ? "shortly after space is freed"
                : "after the disk is repaired and the store is reopened";
        return new StoreException(
                description + "; no acknowledged write is lost and reads still work; writes resume " + until, e);
    }

    private static StoreException openError(DataDirectory directory, RocksDBException e) {
        return RocksDatabase.isDiskFull(e)
                ? new StoreException(
                        "the disk of " + directory.path() + " is full: " + e.getMessage() + "; free some space", e)
                : new DamagedException(
                        "the data in " + directory.path() + " is damaged or cannot be read: " + e.getMessage(), e);
    }

    private void markDurable(long revision) throws RocksDBException {
        durabilityMarker.advance(revision);
        if (rocks.superVersionNumber() != recordedSuperVersion) {
            recordManifestPosition();
        }
    }

    private void recordManifestPosition() throws RocksDBException {
        recordedSuperVersion = rocks.superVersionNumber();
        durabilityMarker.advance(rocks.manifestPosition());
    }

    private void requireOpen() {
        if (closed) {
            throw RocksDatabase.closedException();
        }
    }
}
