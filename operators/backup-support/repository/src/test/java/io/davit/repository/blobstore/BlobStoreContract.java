package io.davit.repository.blobstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import io.davit.repository.transfer.MappedFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What every place does. */
abstract class BlobStoreContract {

    /** An empty one. */
    abstract BlobStore newBlobStore();

    @Test
    void neverOverwritesABlob() {
        BlobStore blobStore = newBlobStore();
        assertThat(blobStore.create("runs/a-1", "one".getBytes(UTF_8))).isTrue();
        assertThat(blobStore.create("runs/a-1", "two".getBytes(UTF_8))).isFalse();
        assertThat(blobStore.readAllBytes("runs/a-1")).asString(UTF_8).isEqualTo("one");
    }

    @Test
    void oneOfManyConcurrentWritersWins() throws Exception {
        BlobStore blobStore = newBlobStore();
        blobStore.create("runs/other", new byte[1]);
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> created = IntStream.range(0, 10)
                    .mapToObj(i -> writers.submit(() -> blobStore.create("runs/a", ("content " + i).getBytes(UTF_8))))
                    .toList();
            int winners = 0;
            for (Future<Boolean> each : created) {
                winners += each.get() ? 1 : 0;
            }
            assertThat(winners).isEqualTo(1);
        }
    }

    @Test
    void rangeReadsStopAtTheEndOfTheBlob() {
        BlobStore blobStore = newBlobStore();
        blobStore.create("packs/a", "0123456789".getBytes(UTF_8));
        assertThat(blobStore.read("packs/a", 3, 4)).asString(UTF_8).isEqualTo("3456");
        assertThat(blobStore.read("packs/a", 8, 4)).asString(UTF_8).isEqualTo("89");
        assertThat(blobStore.read("packs/a", 12, 4)).isEmpty();
    }

    @Test
    void streamsUploadsAndRanges() throws IOException {
        BlobStore store = newBlobStore();
        byte[] content = new byte[(2 << 20) + 100];
        new Random(1).nextBytes(content);
        try (RandomAccessFile file = MappedFile.openTemporaryFile()) {
            file.write(content);
            assertThat(store.create("packs/a", BlobContent.of(file))).isTrue();
            file.setLength(2 << 20);
            assertThat(store.create("packs/a", BlobContent.of(file))).isFalse();
        }

        assertThat(readRangeAsStream(store, "packs/a", 3, 4)).isEqualTo(Arrays.copyOfRange(content, 3, 7));
        assertThat(readRangeAsStream(store, "packs/a", 0, content.length + 1)).isEqualTo(content);
        assertThat(readRangeAsStream(store, "packs/a", content.length, 1)).isEmpty();
        assertThatThrownBy(() -> readRangeAsStream(store, "packs/b", 0, 1)).hasMessage(store + "/packs/b is missing");
    }

    static byte[] readRangeAsStream(BlobStore store, String name, int from, int length) throws IOException {
        try (InputStream range = store.open(name, from, length)) {
            return range.readAllBytes();
        }
    }

    @Test
    void listsByPrefix() {
        BlobStore blobStore = newBlobStore();
        assertThat(blobStore.list("")).isEmpty();
        blobStore.create("runs/b-1", new byte[3]);
        blobStore.create("runs/a-2", new byte[2]);
        blobStore.create("runs/a-1", new byte[1]);
        blobStore.create("packs/a-1", new byte[1]);
        assertThat(blobStore.list("runs/a-")).containsExactly(new BlobInfo("runs/a-1", 1), new BlobInfo("runs/a-2", 2));
        assertThat(blobStore.list("")).hasSize(4);
        assertThat(blobStore.list("none/")).isEmpty();

        blobStore.delete("runs/a-1");
        blobStore.delete("runs/a-1");
        assertThat(blobStore.list("runs/a-")).containsExactly(new BlobInfo("runs/a-2", 2));
    }

    @Test
    void reportsAMissingBlob() {
        BlobStore blobStore = newBlobStore();
        blobStore.create("runs/a", new byte[1]);
        assertThatThrownBy(() -> blobStore.readAllBytes("runs/b"))
                .isInstanceOfSatisfying(
                        RepositoryException.class, e -> assertThat(e.reason()).isEqualTo(Reason.Missing))
                .hasMessage(blobStore + "/runs/b is missing");
        assertThatThrownBy(() -> blobStore.read("packs/b", 0, 10)).isInstanceOf(RepositoryException.class);
    }

    @Test
    void worksAsRepositoryBackend() {
        KeyEncryptionKey key = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());
        Instant[] now = {Instant.parse("2026-12-21T01:00:00Z")};
        byte[] large = new byte[5 << 20];
        new Random(5).nextBytes(large);
        RunId monday = new RunId("shop/nightly", "monday");
        RunId tuesday = new RunId("shop/nightly", "tuesday");
        Repository repository = Repository.open(newBlobStore(), key, () -> now[0]);
        for (RunId id : List.of(monday, tuesday)) {
            try (RunWriter writer = repository.beginRun(id)) {
                writer.add("large", large);
                writer.add("small", id.name().getBytes(UTF_8));
                writer.commit(Json.object());
            }
        }
        repository.recordVerification(tuesday, new Verification(now[0], true, 2, "equal"));
        repository.delete(monday);
        repository.collectGarbage();
        now[0] = now[0].plus(Duration.ofDays(1));
        repository.collectGarbage();

        assertThat(repository.runs()).singleElement().satisfies(run -> {
            assertThat(run.isVerified()).isTrue();
            assertThat(run.storedBytes()).isLessThan(10_000);
        });
        try (RunReader reader = repository.openRun(tuesday)) {
            assertThat(reader.entries().map(reader::read)).containsExactly(large, "tuesday".getBytes(UTF_8));
        }
    }
}
