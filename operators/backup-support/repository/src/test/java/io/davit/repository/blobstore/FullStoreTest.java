package io.davit.repository.blobstore;

import static io.davit.repository.blobstore.ObjectStoreContract.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run that does not fit fails with {@code NoSpace}, and leaves the earlier runs and the repository usable. */
class FullStoreTest {

    private static final int CAPACITY_BYTES = 2 << 20;

    @TempDir
    private Path directory;

    @Test
    @Tag("e2e")
    void handlesAFullDirectory() throws Exception {
        try (var _ = mountSmallVolume()) {
            assertSurvivesOutOfSpace(new FileBlobStore(directory), "expand the volume");
        }
    }

    @Test
    @Tag("e2e")
    void handlesAFullS3Bucket() throws Exception {
        try (var _ = mountSmallVolume();
                S3Gateway server = S3Gateway.start(directory)) {
            assertSurvivesOutOfSpace(new S3BlobStore(server.bucket(), 2), "keep fewer runs");
        }
    }

    @Test
    void handlesAFullGcsBucket() throws IOException {
        try (FakeGcsServer server = new FakeGcsServer()) {
            server.quotaBytes = CAPACITY_BYTES;
            GcsCredentials key = new GcsCredentials.ServiceAccountKey(Json.text(server.serviceAccountKey()));
            assertSurvivesOutOfSpace(new GcsBlobStore(server.bucket("", key)), "raise the quota");
        }
    }

    private static void assertSurvivesOutOfSpace(BlobStore store, String remedy) {
        try (Repository repository = Repository.open(
                store, KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()), InstantSource.system())) {
            byte[] monday = backUp(repository, "monday", 100_000);

            assertFails(Reason.NoSpace, () -> backUp(repository, "tuesday", 2 * CAPACITY_BYTES))
                    .hasMessageContaining(remedy);

            assertThat(repository.findCorruption()).isEmpty();
            assertThat(repository.runs()).hasSize(1);
            try (RunReader reader = repository.openRun(new RunId("shop/nightly", "monday"))) {
                assertThat(reader.entries().map(reader::read)).containsExactly(monday);
            }
        }
    }

    private static byte[] backUp(Repository repository, String name, int size) {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        try (RunWriter writer = repository.beginRun(new RunId("shop/nightly", name))) {
            writer.add("data", content);
            writer.commit(Json.object());
        }
        return content;
    }

    private AutoCloseable mountSmallVolume() throws IOException, InterruptedException {
        runCommand("mount", "-t", "tmpfs", "-o", "size=" + CAPACITY_BYTES, "tmpfs", directory.toString());
        return () -> runCommand("umount", "--lazy", directory.toString());
    }

    private static void runCommand(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
