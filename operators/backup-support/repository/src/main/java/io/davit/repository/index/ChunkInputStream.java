package io.davit.repository.index;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.pack.BlockReader;
import io.davit.repository.pack.ChunkFallback;
import io.davit.repository.pack.ChunkLocation;
import io.davit.repository.pack.StoredChunk;
import io.davit.repository.transfer.HeapBudget;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Concatenates the chunks of a list, with read-ahead where that improves throughput. */
final class ChunkInputStream extends InputStream {

    /** Limits the blocks in memory. Each takes three times its size while it is decrypted and decompressed. */
    private static final int MAX_READ_AHEAD_BYTES = HeapBudget.maxItemsInHeapFraction(12, 3, 16 << 20);

    private static final int MAX_READ_AHEAD_CHUNKS = 4096;

    private final DeltaListReader listReader;
    private final BlockReader blockReader;
    private final ChunkFallback fallback;
    private final Deque<StoredChunk> upcomingChunks = new ArrayDeque<>();
    private final Map<ChunkLocation.Block, BlockRead> readsByBlock = new HashMap<>();
    private int requestedBytes;
    private ByteArrayInputStream currentChunk = new ByteArrayInputStream(new byte[0]);

    /** The read of a block, which all upcoming chunks in that block share. */
    private static final class BlockRead {

        private final CompletableFuture<byte[]> content;
        private final int bytes;
        private int pendingChunkCount;

        BlockRead(CompletableFuture<byte[]> content, int bytes) {
            this.content = content;
            this.bytes = bytes;
        }
    }

    ChunkInputStream(InputStream listReader, BlockReader blockReader, ChunkFallback fallback) {
        this.listReader = new DeltaListReader(listReader);
        this.blockReader = blockReader;
        this.fallback = fallback;
    }

    @Override
    public int read() {
        return isAtEnd() ? -1 : currentChunk.read();
    }

    @Override
    public int read(byte[] bytes, int from, int length) {
        return length == 0 ? 0 : isAtEnd() ? -1 : currentChunk.read(bytes, from, length);
    }

    private boolean isAtEnd() {
        while (currentChunk.available() == 0) {
            readAhead();
            if (upcomingChunks.isEmpty()) {
                return true;
            }
            currentChunk = awaitChunk(upcomingChunks.remove());
        }
        return false;
    }

    private void readAhead() {
        while (readsByBlock.size() <= blockReader.concurrency()
                && requestedBytes < MAX_READ_AHEAD_BYTES
                && upcomingChunks.size() < MAX_READ_AHEAD_CHUNKS
                && !listReader.isAtEnd()) {
            ContentHash hash = listReader.readHash();
            ChunkLocation next = listReader.readLocation();
            readsByBlock.computeIfAbsent(next.block(), _ -> startBlockRead(next)).pendingChunkCount++;
            upcomingChunks.add(new StoredChunk(hash, next));
        }
    }

    private BlockRead startBlockRead(ChunkLocation next) {
        // A list does not record the size of a shared block.
        BlockRead request = new BlockRead(
                blockReader.readBlockAsync(next), Math.max(next.size(), BlockReader.MAX_CACHED_BLOCK_SIZE));
        requestedBytes += request.bytes;
        return request;
    }

    private ByteArrayInputStream awaitChunk(StoredChunk chunk) {
        ChunkLocation next = chunk.location();
        BlockRead request = Objects.requireNonNull(readsByBlock.get(next.block()));
        if (--request.pendingChunkCount == 0) {
            readsByBlock.remove(next.block());
            requestedBytes -= request.bytes;
        }
        try {
            return new ByteArrayInputStream(await(request.content), next.position(), next.size());
        } catch (RepositoryException e) {
            return new ByteArrayInputStream(fallback.recover(chunk, e));
        }
    }

    private static byte[] await(CompletableFuture<byte[]> content) {
        try {
            return content.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RepositoryException failure ? failure : e;
        }
    }
}
