package io.davit.repository.run;

import io.davit.repository.chunk.Chunker;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.chunk.TarMembers;
import io.davit.repository.index.ChunkListWriter;
import io.davit.repository.index.IndexEntry;
import io.davit.repository.pack.ChunkIndex;
import io.davit.repository.pack.PackWriter;
import io.davit.repository.pack.PendingChunk;
import io.davit.repository.pack.PreparedChunk;
import io.davit.repository.transfer.HeapBudget;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Stores one entry chunk by chunk. Other threads hash and compress several chunks at a time. Only the caller's thread
 * changes the repository, so those tasks can be abandoned after a failure.
 */
final class StreamWriter implements Chunker.ChunkConsumer {

    /** Limits the chunks in progress. Each takes up to three times its size. */
    private static final int MAX_BYTES_IN_PROGRESS = HeapBudget.maxItemsInHeapFraction(12, 3, 16 << 20);

    private static final int[] NO_SPLIT_OFFSETS = {};

    private final PackWriter packWriter;
    private final AtomicLong remainingFileSplits;
    private final ChunkListWriter chunkListWriter;
    private final MessageDigest digest = ContentHash.newDigest();
    private final Deque<ChunkTask> tasks = new ArrayDeque<>();
    private CompletableFuture<Void> digestFuture = CompletableFuture.completedFuture(null);
    private int bytesInProgress;
    private long size;
    private @Nullable SingleChunk singleChunk;

    private record ChunkTask(
            int size, CompletableFuture<PreparedChunk> prepared, CompletableFuture<Void> digestFuture) {}

    private record SingleChunk(ContentHash hash, PendingChunk chunk) {}

    /**
     * @param remainingFileSplits how many more files of tar archives the run may add to the {@link ChunkIndex}
     */
    StreamWriter(PackWriter packWriter, AtomicLong remainingFileSplits) {
        this.packWriter = packWriter;
        this.remainingFileSplits = remainingFileSplits;
        this.chunkListWriter = new ChunkListWriter(packWriter);
    }

    @Override
    public void accept(byte[] chunk, boolean isOnlyChunk) {
        if (isOnlyChunk) {
            ContentHash hash = ContentHash.of(chunk, chunk.length);
            singleChunk = new SingleChunk(hash, packWriter.store(hash, chunk));
        } else {
            prepareAsync(chunk);
        }
        size += chunk.length;
        while (bytesInProgress > MAX_BYTES_IN_PROGRESS) {
            storeOldestChunk();
        }
    }

    IndexEntry finish(String path) {
        if (singleChunk != null) {
            return new IndexEntry(path, size, singleChunk.hash(), 0, singleChunk.chunk());
        }
        while (!tasks.isEmpty()) {
            storeOldestChunk();
        }
        return chunkListWriter.finish(path, size, ContentHash.of(digest));
    }

    private void prepareAsync(byte[] chunk) {
        int[] splitOffsets =
                remainingFileSplits.get() > 0 ? TarMembers.findStartOffsets(chunk, size) : NO_SPLIT_OFFSETS;
        remainingFileSplits.addAndGet(-splitOffsets.length);
        digestFuture = digestFuture.thenRunAsync(
                () -> ContentHash.updateDigest(digest, chunk, 0, chunk.length), Thread::startVirtualThread);
        tasks.add(new ChunkTask(
                chunk.length,
                CompletableFuture.supplyAsync(
                        () -> packWriter.prepare(chunk, splitOffsets), Thread::startVirtualThread),
                digestFuture));
        bytesInProgress += chunk.length;
    }

    private void storeOldestChunk() {
        ChunkTask task = tasks.remove();
        task.digestFuture().join();
        packWriter.store(task.prepared().join()).forEach(chunkListWriter::add);
        bytesInProgress -= task.size();
    }
}
