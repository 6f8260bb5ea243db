package io.davit.repository.pack;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import io.davit.repository.chunk.ContentHash;
import java.util.List;

/** A block that is ready to be encrypted into a pack. */
final class CompressedBlock {

    static final int FAST_COMPRESSION_LEVEL = 3;
    static final int HIGH_COMPRESSION_LEVEL = 9;

    private final byte[] bytes;
    private final int length;
    private final List<ChunkEntry> chunkEntries;

    /**
     * A chunk in a block.
     *
     * @param position its offset in the block's plaintext
     */
    record ChunkEntry(ContentHash hash, PendingChunk pending, int position, int size) {}

    private CompressedBlock(byte[] bytes, int length, List<ChunkEntry> chunkEntries) {
        this.bytes = bytes;
        this.length = length;
        this.chunkEntries = chunkEntries;
    }

    static CompressedBlock compress(byte[] content, int level, List<ChunkEntry> chunkEntries) {
        byte[] bytes = new byte[Math.toIntExact(Zstd.compressBound(content.length))];
        try (ZstdCompressCtx zstd = new ZstdCompressCtx()) {
            return new CompressedBlock(bytes, zstd.setLevel(level).compress(bytes, content), chunkEntries);
        }
    }

    /** Returns an array that starts with the {@link #length} compressed bytes. */
    byte[] bytes() {
        return bytes;
    }

    int length() {
        return length;
    }

    List<ChunkEntry> chunkEntries() {
        return chunkEntries;
    }
}
