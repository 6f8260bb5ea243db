package io.davit.repository.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.chunk.Chunker;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.index.IndexEntry;
import io.davit.repository.index.IndexReader;
import io.davit.repository.index.IndexWriter;
import io.davit.repository.pack.BlockReader;
import io.davit.repository.pack.ChunkIndex;
import io.davit.repository.pack.PackId;
import io.davit.repository.pack.PackWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ArchiveDeduplicationTest {

    private final AtomicInteger readCount = new AtomicInteger();
    private final InMemoryBlobStore store = new InMemoryBlobStore() {
        @Override
        public byte[] read(String name, long from, int length) {
            readCount.incrementAndGet();
            return Arrays.copyOfRange(Objects.requireNonNull(files.get(name)), (int) from, (int) from + length);
        }

        @Override
        public int concurrency() {
            return 4;
        }
    };
    private Instant now = Instant.parse("2026-12-01T01:00:00Z");
    private final Repository repository =
            Repository.open(store, KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()), () -> now);

    /** Larger than the largest chunk. */
    private final SampleArchive archive = new SampleArchive(2200);

    private Run backUp() {
        now = now.plus(Duration.ofDays(1));
        try (RunWriter writer = repository.beginRun(new RunId("shop/nightly", "run-" + now.getEpochSecond()))) {
            writer.add("volume", archive.bytes());
            return writer.commit(Json.object());
        }
    }

    private void assertRestores(Run run, byte[] expected) {
        try (RunReader reader = repository.openRun(run.id())) {
            byte[] restored = reader.read(reader.entries().findFirst().orElseThrow());
            assertThat(Arrays.mismatch(restored, expected)).isEqualTo(-1);
        }
    }

    @Test
    void storesOnlyTheChangedFiles() {
        byte[] before = archive.bytes();
        Run first = backUp();
        archive.changeRandomFiles(20);

        Run second = backUp();

        assertThat(second.storedBytes()).isLessThan(first.storedBytes() / 20);
        assertThat(backUp().storedBytes()).isZero();
        assertRestores(first, before);
        assertRestores(second, archive.bytes());
    }

    @Test
    void garbageCollectionKeepsTheFilesThatALaterRunReuses() {
        Run first = backUp();
        archive.changeRandomFiles(20);
        Run second = backUp();
        archive.changeRandomFiles(20);
        Run third = backUp();

        repository.delete(first.id());
        repository.delete(second.id());
        repository.collectGarbage(Duration.ZERO);
        repository.collectGarbage(Duration.ZERO);

        assertThat(repository.findCorruption()).isEmpty();
        assertRestores(third, archive.bytes());
    }

    @Test
    void boundsRestoreRequestsRegardlessOfRunCount() {
        PackFixture packs = new PackFixture();
        SampleArchive small = new SampleArchive(1000);
        IndexReader reader = packs.write(small.bytes(), 10_000);
        for (int run = 0; run < 30; run++) {
            small.changeRandomFiles(10);
            reader = packs.write(small.bytes(), 10_000);
        }
        IndexEntry entry = reader.entries().next();

        readCount.set(0);
        InputStream content = reader.open(entry);

        assertThat(content).hasBinaryContent(small.bytes());
        assertThat(readCount).hasValueLessThan(35);
    }

    /** Earlier releases never split a chunk by file. */
    @Test
    void reusesUnsplitChunksOfEarlierReleases() {
        PackFixture packs = new PackFixture();
        packs.write(archive.bytes(), 0);
        long before = packs.storedBytes;

        packs.write(archive.bytes(), 10_000);

        assertThat(packs.storedBytes).isEqualTo(before);
    }

    @Test
    void stopsSplittingByFileWhenTheIndexIsFull() {
        IndexReader reader = new PackFixture().write(archive.bytes(), 1);

        AtomicInteger chunks = new AtomicInteger();
        reader.visitChunks((_, _) -> chunks.incrementAndGet());

        assertThat(chunks).hasValueBetween(Chunker.MIN_CHUNK_SIZE / SampleArchive.MEMBER_SIZE, 1000);
        assertThat(reader.open(reader.entries().next())).hasBinaryContent(archive.bytes());
    }

    @Test
    void deletesWrittenPacksWhenInputStreamFails() {
        InputStream failing = new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("tar failed");
            }
        };
        InputStream content =
                new SequenceInputStream(new ByteArrayInputStream(new SampleArchive(14_000).bytes()), failing);

        try (RunWriter writer = repository.beginRun(new RunId("shop/nightly", "failed"))) {
            assertThatThrownBy(() -> writer.add("volume", content)).hasMessage("tar failed");
            assertThat(writer.storedBytes()).isPositive();
        }

        assertThat(store.list(PackId.FOLDER)).isEmpty();
    }

    /** Writes runs with a fixed key, so that their chunks are the same in every test run. */
    private final class PackFixture {

        private final DerivedKeys keys = new DerivedKeys(new byte[KeyEncryptionKey.KEY_LENGTH_BYTES]);
        private ChunkIndex chunkIndex = new ChunkIndex();
        private long writerCount;
        private long storedBytes;

        IndexReader write(byte[] content, long maxSplits) {
            try (PackWriter packs = new PackWriter(store, keys, ++writerCount, chunkIndex, Map.of())) {
                StreamWriter stream = new StreamWriter(packs, new AtomicLong(maxSplits));
                new Chunker(keys).split(new ByteArrayInputStream(content), stream);
                IndexWriter.Root root = new IndexWriter(packs)
                        .write(List.of(stream.finish("volume")).iterator());
                packs.finish();
                storedBytes += packs.storedBytes();
                chunkIndex = new ChunkIndex();
                new IndexReader(new BlockReader(store, keys), root).visitChunks(chunkIndex::add);
                return new IndexReader(new BlockReader(store, keys), root);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }
}
