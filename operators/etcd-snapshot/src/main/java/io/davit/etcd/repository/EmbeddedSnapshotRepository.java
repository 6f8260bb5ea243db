package io.davit.etcd.repository;

import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.index.Entry;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Stores and verifies the snapshots of an {@linkplain EmbeddedStoreSource embedded store} in one repository. */
public final class EmbeddedSnapshotRepository {

    private static final String ARCHIVE_NAME = "store.zip";

    private final Repository repository;
    private final EmbeddedStoreSource store;
    private final Path scratchDirectory;
    private final InstantSource clock;

    /**
     * @param scratchDirectory a directory with space for two copies of the store
     */
    public EmbeddedSnapshotRepository(
            Repository repository, EmbeddedStoreSource store, Path scratchDirectory, InstantSource clock) {
        this.repository = repository;
        this.store = store;
        this.scratchDirectory = scratchDirectory;
        this.clock = clock;
    }

    /** Takes a snapshot of the store, and stores it if it can be opened. */
    public Run takeSnapshot(RunId id, String objectUid, Consumer<String> progress) throws IOException {
        try (ScratchDirectory folder = ScratchDirectory.create(scratchDirectory);
                RunWriter run = repository.beginRun(id)) {
            progress.accept("taking the snapshot");
            Path file = folder.resolve(ARCHIVE_NAME);
            Instant requested = clock.instant();
            try (OutputStream out = Files.newOutputStream(file)) {
                store.save(out);
            }
            Instant received = clock.instant();
            progress.accept("storing the snapshot");
            try (InputStream saved = Files.newInputStream(file)) {
                run.add(ARCHIVE_NAME, saved);
            }
            try (InputStream saved = Files.newInputStream(file)) {
                EmbeddedStoreSource.Summary summary = store.readAndHash(saved, folder.resolve("store"));
                return LatestSnapshot.save(
                        repository,
                        run.commit(SnapshotMetadata.forEmbeddedStore(
                                        objectUid,
                                        run.id().name(),
                                        summary.hash(),
                                        summary.dataBytes(),
                                        SnapshotMetadata.sampleOf(summary.hash().revision(), requested, received))
                                .toJson()));
            }
        }
    }

    /** Opens the stored snapshot, and compares its contents with what was saved. */
    public Verification verify(Run run) throws IOException {
        long revision = SnapshotMetadata.of(run).revision();
        try (ScratchDirectory folder = ScratchDirectory.create(scratchDirectory);
                RunReader reader = repository.openRun(run.id());
                InputStream saved = openArchive(reader)) {
            boolean same = store.readAndHash(saved, folder.resolve("store"))
                    .hash()
                    .equals(SnapshotMetadata.of(run).reportedHash());
            return verificationResult(
                    same,
                    "the restored data %s the store at revision %d"
                            .formatted(same ? "matches" : "differs from", revision));
        } catch (RepositoryException | EtcdException e) {
            if (e instanceof RepositoryException broken && broken.reason() == RepositoryException.Reason.Unavailable) {
                throw e;
            }
            return verificationResult(false, String.valueOf(e.getMessage()));
        }
    }

    private Verification verificationResult(boolean passed, String message) {
        return new Verification(clock.instant(), passed, 1, message);
    }

    /** Streams what {@link EmbeddedStoreSource#save} wrote. */
    public static InputStream openArchive(RunReader run) {
        Entry entry = run.entries()
                .filter(each -> each.path().equals(ARCHIVE_NAME))
                .findFirst()
                .orElseThrow(() -> new EtcdException(
                        Reason.NoSnapshot, run.run().id() + " is not a snapshot of the embedded store"));
        return run.open(entry);
    }
}
