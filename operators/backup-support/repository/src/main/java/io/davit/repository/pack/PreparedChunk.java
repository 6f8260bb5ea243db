package io.davit.repository.pack;

import io.davit.repository.chunk.ContentHash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A chunk of a stream, divided into parts that are already stored and compressed blocks that hold the others. The parts
 * are ordinary chunks to a reader.
 */
public final class PreparedChunk {

    /**
     * Every run that changes a part adds a block, and a restore needs a request for each. Beyond this number, the parts
     * in the least used blocks are stored again.
     */
    private static final int MAX_BLOCKS = 8;

    private final byte[] content;
    private final ContentHash hash;
    private final List<Part> parts;
    private final List<ChunkLocation> reusedLocations = new ArrayList<>();
    private final List<CompressedBlock> blocks = new ArrayList<>();

    private record Part(
            ContentHash hash, int from, int size, @Nullable ChunkLocation existing, PendingChunk pending) {}

    private PreparedChunk(byte[] content, ContentHash hash, List<Part> parts) {
        this.content = content;
        this.hash = hash;
        this.parts = parts;
    }

    static PreparedChunk of(byte[] content, int[] splitOffsets, Function<ContentHash, @Nullable ChunkLocation> index) {
        ContentHash hash = ContentHash.of(content, content.length);
        ChunkLocation existing = index.apply(hash);
        List<Part> parts = new ArrayList<>();
        if (existing != null || splitOffsets.length == 0) {
            parts.add(new Part(hash, 0, content.length, existing, new PendingChunk()));
        } else {
            for (int i = 0; i <= splitOffsets.length; i++) {
                int from = i == 0 ? 0 : splitOffsets[i - 1];
                int size = (i == splitOffsets.length ? content.length : splitOffsets[i]) - from;
                ContentHash partHash = ContentHash.of(content, from, size);
                parts.add(new Part(partHash, from, size, index.apply(partHash), new PendingChunk()));
            }
        }
        PreparedChunk chunk = new PreparedChunk(content, hash, parts);
        chunk.reuseOrCompress();
        return chunk;
    }

    ContentHash hash() {
        return hash;
    }

    /** Returns the locations of the parts that are not stored again. */
    List<ChunkLocation> reusedLocations() {
        return reusedLocations;
    }

    List<CompressedBlock> blocks() {
        return blocks;
    }

    /** Returns all parts in order. The blocks must have been written. */
    List<StoredChunk> parts() {
        return parts.stream()
                .map(part -> new StoredChunk(part.hash(), part.pending().location()))
                .toList();
    }

    private void reuseOrCompress() {
        Set<ChunkLocation.Block> reusable = reusableBlocks();
        List<Part> block = new ArrayList<>();
        int size = 0;
        for (Part part : parts) {
            ChunkLocation existing = part.existing();
            if (existing != null && reusable.contains(existing.block())) {
                part.pending().setLocation(existing);
                reusedLocations.add(existing);
                continue;
            }
            // A reader would not cache a larger block, and would decompress it for each part.
            if (size > 0 && size + part.size() > BlockReader.MAX_CACHED_BLOCK_SIZE) {
                compress(block, size);
                block.clear();
                size = 0;
            }
            block.add(part);
            size += part.size();
        }
        if (!block.isEmpty()) {
            compress(block, size);
        }
    }

    private Set<ChunkLocation.Block> reusableBlocks() {
        Map<ChunkLocation.Block, Integer> usedBytes = new LinkedHashMap<>();
        boolean changed = false;
        for (Part part : parts) {
            ChunkLocation existing = part.existing();
            if (existing == null) {
                changed = true;
            } else {
                usedBytes.merge(existing.block(), part.size(), Integer::sum);
            }
        }
        // An unchanged chunk is left as it is, so that a run without changes stores nothing.
        return usedBytes.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(changed ? MAX_BLOCKS - 1 : usedBytes.size())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private void compress(List<Part> block, int size) {
        boolean isEntireChunk = size == content.length;
        byte[] plain = isEntireChunk ? content : new byte[size];
        List<CompressedBlock.ChunkEntry> members = new ArrayList<>();
        int position = 0;
        for (Part part : block) {
            if (!isEntireChunk) {
                System.arraycopy(content, part.from(), plain, position, part.size());
            }
            members.add(new CompressedBlock.ChunkEntry(part.hash(), part.pending(), position, part.size()));
            position += part.size();
        }
        blocks.add(CompressedBlock.compress(plain, CompressedBlock.FAST_COMPRESSION_LEVEL, members));
    }
}
