package io.davit.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.blobstore.ReadOnlyBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.restic.VolumeReader;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runs that release b3a1efd1 has repaired stay whole. The runs that supplied the lost data no longer exist. */
class ReleasedRepairTest {

    private static final KeyEncryptionKey KEY = KeyEncryptionKey.of(new byte[32]);

    private final InMemoryBlobStore store = new InMemoryBlobStore();

    @BeforeEach
    void copyFixture(@TempDir Path temp) {
        BlobStore fixture =
                new FileBlobStore(RepositoryFixture.extract(Path.of("src/test/resources/releases/b3a1efd1"), temp));
        fixture.list("").forEach(file -> store.create(file.name(), fixture.readAllBytes(file.name())));
    }

    @Test
    void readsRepairedRunsWithoutWriting() throws IOException {
        assertIsWhole(Repository.openExisting(new ReadOnlyBlobStore(store, "read-only"), KEY, InstantSource.system()));
    }

    @Test
    void keepsRepairsThroughMaintenance() throws IOException {
        Repository repository = Repository.openExisting(store, KEY, InstantSource.system());

        repository.assessDamage();
        repository.collectGarbage(Duration.ZERO);
        repository.collectGarbage(Duration.ZERO);

        assertIsWhole(repository);
    }

    private static void assertIsWhole(Repository repository) throws IOException {
        assertThat(repository.runs()).hasSize(2).allMatch(Run::isVerified);
        assertThat(repository.findCorruption()).isEmpty();
        byte[] rows = new byte[2000];
        new Random(1).nextBytes(rows);
        try (RunReader dump = repository.openRun(new RunId("shop/dumps", "repaired"))) {
            assertThat(dump.read(dump.entries().findFirst().orElseThrow())).isEqualTo(rows);
        }
        try (RunReader files = repository.openRun(new RunId("shop/nightly", "repaired"));
                VolumeReader volume = files.open(files.run().volumes().getFirst())) {
            volume.verify(true);
            assertThat(volume.isReadable()).isTrue();
        }
    }
}
