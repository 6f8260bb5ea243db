package io.davit.repository;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.index.DeltaListWriter;
import io.davit.repository.index.IndexEntry;
import io.davit.repository.index.IndexReader;
import io.davit.repository.index.IndexWriter;
import io.davit.repository.pack.BlockReader;
import io.davit.repository.pack.ChunkIndex;
import io.davit.repository.pack.ChunkLocation;
import io.davit.repository.pack.PackWriter;
import io.davit.repository.pack.PendingChunk;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LargeEntryTest {

    private final InMemoryBlobStore blobStore = new InMemoryBlobStore();
    private final DerivedKeys derivedKeys = new DerivedKeys(new byte[KeyEncryptionKey.KEY_LENGTH_BYTES]);
    private final PackWriter packWriter = new PackWriter(blobStore, derivedKeys, 1, new ChunkIndex(), Map.of());
    private final Map<ContentHash, ChunkLocation> writtenChunks = new HashMap<>();

    private ChunkLocation store(byte[] chunk) {
        ContentHash hash = ContentHash.of(chunk, chunk.length);
        PendingChunk pending = packWriter.store(hash, chunk);
        packWriter.flush();
        ChunkLocation location = pending.location();
        writtenChunks.put(hash, location);
        return location;
    }

    /** Stores a content in small chunks, and lists them. */
    private byte[] storeInChunks(byte[] content, int size) {
        DeltaListWriter list = new DeltaListWriter();
        for (int from = 0; from < content.length; from += size) {
            byte[] chunk = Arrays.copyOfRange(content, from, Math.min(content.length, from + size));
            list.writeHash(ContentHash.of(chunk, chunk.length)).writeLocation(store(chunk));
        }
        return list.drain();
    }

    /** The list of such a content is cut, too, in the middle of its records. */
    @Test
    void visitsAllChunksOfAMultiGigabyteEntry() throws IOException {
        byte[] content = "as if it were many gigabytes".getBytes(UTF_8);
        ChunkLocation top = store(storeInChunks(storeInChunks(content, 3), 50));
        IndexEntry large = new IndexEntry(
                "large", content.length, ContentHash.of(content, content.length), 2, new PendingChunk(top));
        IndexWriter.Root list = new IndexWriter(packWriter).write(List.of(large).iterator());
        packWriter.finish();

        IndexReader indexReader = new IndexReader(new BlockReader(blobStore, derivedKeys), list);
        Map<ContentHash, ChunkLocation> visited = new HashMap<>();
        indexReader.visitChunks(visited::put);
        assertThat(visited).containsAllEntriesOf(writtenChunks).hasSize(writtenChunks.size() + 1);
        assertThat(indexReader.open(large).readAllBytes()).isEqualTo(content);
    }
}
