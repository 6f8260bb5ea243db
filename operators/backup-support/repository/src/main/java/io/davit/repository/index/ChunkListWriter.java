package io.davit.repository.index;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.pack.PackWriter;
import io.davit.repository.pack.PendingChunk;
import io.davit.repository.pack.StoredChunk;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes the list of an entry's chunks with bounded memory. The list is stored as small pages, which are listed in turn
 * until one page remains. Page boundaries depend on the chunks' hashes, so a changed chunk changes few pages.
 */
public final class ChunkListWriter {

    private static final int MIN_PAGE_ENTRIES = 4;
    private static final int PAGE_BOUNDARY_MODULUS = 12;
    private static final int MAX_PAGE_ENTRIES = 128;

    /** The size of the pages that are stored together. */
    private static final int BATCH_SIZE_BYTES = 256 << 10;

    private final PackWriter packWriter;
    private final DeltaListWriter pageWriter = new DeltaListWriter();
    private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
    private final List<Integer> pageOffsets = new ArrayList<>();
    private int pageEntryCount;
    private long chunkCount;
    private @Nullable StoredChunk lastChunk;
    private @Nullable ChunkListWriter parentWriter;

    public ChunkListWriter(PackWriter packWriter) {
        this.packWriter = packWriter;
    }

    public void add(StoredChunk chunk) {
        pageWriter.writeHash(chunk.hash()).writeLocation(chunk.location());
        lastChunk = chunk;
        chunkCount++;
        pageEntryCount++;
        if (pageEntryCount >= MAX_PAGE_ENTRIES
                || (pageEntryCount >= MIN_PAGE_ENTRIES && chunk.hash().word3() % PAGE_BOUNDARY_MODULUS == 0)) {
            endPage();
        }
        if (batch.size() >= BATCH_SIZE_BYTES) {
            storeBatch();
        }
    }

    /** Stores the rest of the list, which must not be empty, and returns the entry that consists of its chunks. */
    public IndexEntry finish(String path, long size, ContentHash hash) {
        ChunkListWriter level = this;
        int depth = 0;
        while (level.chunkCount > 1) {
            level.endPage();
            level.storeBatch();
            level = Objects.requireNonNull(level.parentWriter);
            depth++;
        }
        return new IndexEntry(
                path,
                size,
                hash,
                depth,
                new PendingChunk(Objects.requireNonNull(level.lastChunk).location()));
    }

    private void endPage() {
        if (pageEntryCount > 0) {
            if (batch.size() > 0) {
                pageOffsets.add(batch.size());
            }
            batch.writeBytes(pageWriter.drain());
            pageEntryCount = 0;
        }
    }

    private void storeBatch() {
        if (batch.size() == 0) {
            return;
        }
        if (parentWriter == null) {
            parentWriter = new ChunkListWriter(packWriter);
        }
        int[] positions = pageOffsets.stream().mapToInt(Integer::intValue).toArray();
        packWriter.store(packWriter.prepare(batch.toByteArray(), positions)).forEach(parentWriter::add);
        batch.reset();
        pageOffsets.clear();
    }
}
