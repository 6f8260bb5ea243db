package io.davit.storage.embedded;

import io.davit.storage.Archive;
import io.davit.storage.StoreException;
import io.davit.storage.memory.MemoryStore;
import io.davit.storage.restore.Lineage;
import io.davit.storage.restore.RestoredRevisions;
import io.davit.storage.restore.StoreCopier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Replaces a store with a snapshot. The snapshot is opened first to verify it; the previous database is moved to {@code
 * replaced-N}.
 *
 * <p>The revision is {@linkplain RestoredRevisions advanced} beyond those of every earlier store, so that no client sees a known revision reused for a different object.
 */
final class SnapshotRestorer {

    private final Path checkpoint;
    private final DataDirectory directory;
    private final LongUnaryOperator continuation;

    private SnapshotRestorer(Path checkpoint, DataDirectory directory, LongUnaryOperator continuation) {
        this.continuation = continuation;
        this.checkpoint = checkpoint;
        this.directory = directory;
    }

    static EmbeddedStore.Restored restore(Path snapshotDirectory, Path dataDirectory, LongUnaryOperator continuation) {
        if (!MemoryStore.isCheckpoint(snapshotDirectory)
                && (!Files.isRegularFile(snapshotDirectory.resolve("format"))
                        || !Files.isDirectory(snapshotDirectory.resolve("db")))) {
            throw new StoreException(snapshotDirectory
                    + " is not a snapshot of the embedded store; specify a directory that contains one");
        }
        try (DataDirectory directory = DataDirectory.acquire(dataDirectory)) {
            return new SnapshotRestorer(snapshotDirectory, directory, continuation).run();
        } catch (IOException e) {
            throw new StoreException("cannot restore " + snapshotDirectory + " into " + dataDirectory + ": " + e, e);
        }
    }

    private EmbeddedStore.Restored run() throws IOException {
        Path prepared = directory.path().resolve(DataDirectory.TEMP_PREFIX);
        try {
            long revision = prepareDirectory(prepared);
            try (EmbeddedStore store = EmbeddedStore.open(prepared)) {
                Lineage.recordRestore(store);
            }
            Path replaced = Files.exists(directory.databaseDirectory()) ? moveOldStoreAside() : null;
            // A crash in between leaves a marker without a database, which is reported as corruption and never opened
            // as an empty store.
            Files.move(prepared.resolve("db"), directory.databaseDirectory(), StandardCopyOption.ATOMIC_MOVE);
            Files.move(
                    prepared.resolve("newest"),
                    directory.markerFile(),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            directory.sync();
            return new EmbeddedStore.Restored(revision, replaced);
        } finally {
            Archive.delete(prepared);
        }
    }

    private long prepareDirectory(Path prepared) throws IOException {
        long highestUsed = StoreRecovery.highestUsedRevision(directory);
        if (MemoryStore.isCheckpoint(checkpoint)) {
            return importObjects(prepared, highestUsed);
        }
        Files.createDirectory(prepared);
        DatabaseFiles.copy(checkpoint.resolve("db"), prepared.resolve("db"));
        for (String file : new String[] {"format", "newest"}) {
            Files.copy(checkpoint.resolve(file), prepared.resolve(file));
        }
        long revision;
        try (EmbeddedStore store = EmbeddedStore.open(prepared)) {
            revision = store.revision();
        }
        long continued = continuation.applyAsLong(Math.max(highestUsed, revision));
        try (RocksDatabase rocks = RocksDatabase.open(prepared.resolve("db"), false)) {
            StoreRecovery.continueFrom(rocks, continued);
        } catch (RocksDBException e) {
            throw new StoreException("cannot write to " + prepared + ": " + e.getMessage(), e);
        }
        DurabilityMarker.create(prepared.resolve("newest"), continued);
        return revision;
    }

    /** Copies the objects of another engine's snapshot without their history, and returns its revision. */
    private long importObjects(Path prepared, long highestUsed) {
        try (MemoryStore snapshot = MemoryStore.open(checkpoint);
                EmbeddedStore store = EmbeddedStore.createAfter(
                        prepared, continuation.applyAsLong(Math.max(highestUsed, snapshot.revision())))) {
            StoreCopier.copy(snapshot, store);
            return snapshot.revision();
        }
    }

    /** Moves the current store aside, in a form that can be restored. */
    private @Nullable Path moveOldStoreAside() throws IOException {
        Path replaced = DatabaseFiles.createNumberedDirectory(directory.path(), "replaced");
        Files.copy(directory.path().resolve("format"), replaced.resolve("format"));
        if (Files.exists(directory.markerFile())) {
            Files.copy(directory.markerFile(), replaced.resolve("newest"));
        }
        Files.move(directory.databaseDirectory(), replaced.resolve("db"), StandardCopyOption.ATOMIC_MOVE);
        return replaced;
    }
}
