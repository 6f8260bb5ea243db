package io.davit.repository.index;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.pack.BlockReader;
import io.davit.repository.pack.ChunkLocation;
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
    private static final int MAX_BYTES = HeapBudget.capacity(12, 3, 16 << 20);

    private static final int MAX_CHUNKS = 4096;

    private final ListReader list;
    private final BlockReader blocks;
    private final Deque<ChunkLocation> upcomingChunks = new ArrayDeque<>();
    private final Map<ChunkLocation.Block, Request> requests = new HashMap<>();
    private int requestedBytes;
    private ByteArrayInputStream chunk = new ByteArrayInputStream(new byte[0]);

    /** The read of a block, which all upcoming chunks in that block share. */
    private static final class Request {

        private final CompletableFuture<byte[]> content;
        private final int bytes;
        private int chunks;

        Request(CompletableFuture<byte[]> content, int bytes) {
            this.content = content;
            this.bytes = bytes;
        }
    }

    ChunkInputStream(InputStream list, BlockReader blocks) {
        this.list = new ListReader(list);
        this.blocks = blocks;
    }

    @Override
    public int read() {
        return isAtEnd() ? -1 : chunk.read();
    }

    @Override
    public int read(byte[] bytes, int from, int length) {
        return length == 0 ? 0 : isAtEnd() ? -1 : chunk.read(bytes, from, length);
    }

    private boolean isAtEnd() {
        while (chunk.available() == 0) {
            readAhead();
            if (upcomingChunks.isEmpty()) {
                return true;
            }
            chunk = awaitChunk(upcomingChunks.remove());
        }
        return false;
    }

    private void readAhead() {
        while (requests.size() <= blocks.concurrency()
                && requestedBytes < MAX_BYTES
                && upcomingChunks.size() < MAX_CHUNKS
                && !list.isAtEnd()) {
            list.readHash();
            ChunkLocation next = list.readLocation();
            requests.computeIfAbsent(next.block(), _ -> start(next)).chunks++;
            upcomingChunks.add(next);
        }
    }

    private Request start(ChunkLocation next) {
        // A list does not record the size of a shared block.
        Request request =
                new Request(blocks.readBlockAsync(next), Math.max(next.size(), BlockReader.MAX_CACHED_BLOCK_SIZE));
        requestedBytes += request.bytes;
        return request;
    }

    private ByteArrayInputStream awaitChunk(ChunkLocation next) {
        Request request = Objects.requireNonNull(requests.get(next.block()));
        if (--request.chunks == 0) {
            requests.remove(next.block());
            requestedBytes -= request.bytes;
        }
        return new ByteArrayInputStream(await(request.content), next.position(), next.size());
    }

    private static byte[] await(CompletableFuture<byte[]> content) {
        try {
            return content.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RepositoryException failure ? failure : e;
        }
    }
}
