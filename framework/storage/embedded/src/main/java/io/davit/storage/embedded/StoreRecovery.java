package io.davit.storage.embedded;

import io.davit.storage.Archive;
import io.davit.storage.StoreException;
import io.davit.storage.restore.RestoredRevisions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Recovers a corrupt store up to the last revision with complete data.
 *
 * <p>The original database is preserved in {@code damaged-N}; its SST files are hard-linked and take no extra space.
 * The revision is {@linkplain RestoredRevisions advanced} far beyond the lost ones, so that no client sees a known revision reused
 * for a different object.
 */
final class StoreRecovery {

    private static final int BATCH_SIZE = 10_000;

    private final DataDirectory directory;

    private StoreRecovery(DataDirectory directory) {
        this.directory = directory;
    }

    /** Recovers the store, and returns a one-line summary. */
    static String recover(Path path) {
        try (DataDirectory directory = DataDirectory.acquire(path)) {
            return new StoreRecovery(directory).run();
        } catch (IOException e) {
            throw new StoreException("cannot recover the data in " + path + ": " + e + "; restore a snapshot", e);
        }
    }

    private String run() throws IOException {
        long acknowledged = readAcknowledgedRevision(directory.markerFile());
        Path backupDirectory = backUpFiles();
        long last;
        long continued;
        try (RocksDatabase rocks = open()) {
            last = findLastIntactRevision(rocks);
            if (last == 0) {
                throw new DamagedException("nothing in " + directory.path() + " can be read");
            }
            truncateAfter(rocks, last);
            continued =
                    RestoredRevisions.continueAfter(Math.max(highestUsedRevision(directory), last), 1, Instant.now());
            continueFrom(rocks, continued);
        } catch (RocksDBException | StoreException e) {
            restoreFiles(backupDirectory);
            throw new StoreException(
                    "the data in " + directory.path() + " cannot be recovered to any revision: " + e.getMessage()
                            + "; restore a snapshot",
                    e);
        }
        DurabilityMarker.create(directory.markerFile(), continued);
        directory.sync();
        return "the damaged data in " + directory.path() + " was recovered to revision " + last
                + (acknowledged > last ? "; revisions " + (last + 1) + " to " + acknowledged + " are lost" : "")
                + ". The damaged files are kept in " + backupDirectory;
    }

    /** Advances the revision, which forces existing watch clients to relist. */
    static void continueFrom(RocksDatabase rocks, long revision) throws RocksDBException {
        rocks.putDurably(RowFormat.COMPACTED_REVISION_KEY, RowFormat.encodeLong(revision));
    }

    /** Returns the highest revision that the directory's store, or one that was moved aside in it, has acknowledged. */
    static long highestUsedRevision(DataDirectory directory) throws IOException {
        long earlier;
        try (Stream<Path> children = Files.list(directory.path())) {
            earlier = children.mapToLong(child -> readAcknowledgedRevision(child.resolve("newest")))
                    .max()
                    .orElse(0);
        }
        return Math.max(earlier, readAcknowledgedRevision(directory.markerFile()));
    }

    /** Returns the last revision that a store acknowledged, or 0 if its marker is missing or corrupt. */
    private static long readAcknowledgedRevision(Path markerFile) {
        try (DurabilityMarker mark = DurabilityMarker.open(markerFile)) {
            return mark.revision();
        } catch (IOException | DamagedException e) {
            return 0;
        }
    }

    /**
     * Opens the database. If the manifest or an SST file is missing, the remaining files may still hold a complete
     * earlier state.
     */
    private RocksDatabase open() throws RocksDBException {
        try {
            return RocksDatabase.open(directory.databaseDirectory(), false);
        } catch (RocksDBException e) {
            return RocksDatabase.openBestEffort(directory.databaseDirectory());
        }
    }

    private static long findLastIntactRevision(RocksDatabase rocks) {
        long compacted = rocks.execute(db -> RowFormat.decodeLong(db.get(RowFormat.COMPACTED_REVISION_KEY)));
        long newest = rocks.iterate(EmbeddedStore::lastLoggedRevision);
        if (newest <= compacted) {
            return compacted;
        }
        long missing =
                rocks.iterate(rows -> EmbeddedStore.firstMissingRevision(rows, Math.max(1, compacted) + 1, newest));
        return missing == 0 ? newest : missing - 1;
    }

    private static void truncateAfter(RocksDatabase rocks, long last) throws RocksDBException {
        try (WriteBatch rows = new WriteBatch()) {
            rocks.iterateWithoutCaching(all -> {
                for (all.seekToFirst(); all.isValid(); all.next()) {
                    byte[] row = all.key();
                    boolean isNewer = RowFormat.isLogKey(row)
                            ? RowFormat.logRevision(row) > last
                            : row[0] == RowFormat.VERSION_ROW && RowFormat.versionRevision(row) > last;
                    if (isNewer) {
                        delete(rows, row);
                    }
                    if (rows.count() >= BATCH_SIZE) {
                        rocks.writeWithoutSync(rows);
                        rows.clear();
                    }
                }
                return true;
            });
            rocks.writeDurably(rows);
        }
    }

    private static void delete(WriteBatch rows, byte[] row) {
        try {
            rows.delete(row);
        } catch (RocksDBException e) {
            throw new IllegalStateException("cannot build a RocksDB write batch", e);
        }
    }

    private Path backUpFiles() throws IOException {
        Path backupDirectory = DatabaseFiles.createNumberedDirectory(directory.path(), "damaged");
        DatabaseFiles.copyWithHardLinks(directory.databaseDirectory(), backupDirectory.resolve("db"));
        if (Files.exists(directory.markerFile())) {
            Files.copy(directory.markerFile(), backupDirectory.resolve("newest"));
        }
        return backupDirectory;
    }

    private void restoreFiles(Path backupDirectory) throws IOException {
        Archive.delete(directory.databaseDirectory());
        DatabaseFiles.copyWithHardLinks(backupDirectory.resolve("db"), directory.databaseDirectory());
        Archive.delete(backupDirectory);
    }
}
