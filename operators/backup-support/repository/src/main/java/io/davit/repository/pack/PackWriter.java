package io.davit.repository.pack;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.crypto.FrameCipher;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.transfer.UploadQueue;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/**
 * Deduplicates chunks and writes them into packs. Small chunks are compressed together, because API objects compressed
 * individually would take several times the space.
 */
public final class PackWriter implements AutoCloseable {

    private static final int BLOCK_SIZE = 512 << 10;
    private static final int PACK_SIZE = 8 << 20;

    private final BlobStore blobStore;
    private final DerivedKeys derivedKeys;
    private final long writerId;
    private final ChunkIndex chunkIndex;
    private final UploadQueue uploadQueue;

    /** The number of bytes that the run uses in each pack. */
    private final Map<PackId, Long> usedBytesByPack = new HashMap<>();

    private final Map<PackId, PackUsage> usageByPack;

    private final ByteArrayOutputStream blockBuffer = new ByteArrayOutputStream();
    private final List<CompressedBlock.ChunkEntry> pendingChunkEntries = new ArrayList<>();

    private byte[] packBuffer = new byte[0];
    private int packSize;
    private PackId currentPackId;
    private SecretKey currentPackKey;
    private long uncompressedSize;
    private long storedBytes;

    /**
     * @param reusablePacks the packs that hold the known chunks
     */
    public PackWriter(
            BlobStore blobStore,
            DerivedKeys derivedKeys,
            long writerId,
            ChunkIndex chunkIndex,
            Map<PackId, PackUsage> reusablePacks) {
        this.blobStore = blobStore;
        this.derivedKeys = derivedKeys;
        this.writerId = writerId;
        this.chunkIndex = chunkIndex;
        this.usageByPack = new HashMap<>(reusablePacks);
        this.uploadQueue = new UploadQueue(blobStore.concurrency());
        this.currentPackId = new PackId(writerId, 0);
        this.currentPackKey = derivedKeys.deriveFileKey(currentPackId.fileName());
    }

    /** Stores a chunk. A small one gets its location when its block is full or {@linkplain #flush flushed}. */
    public synchronized PendingChunk store(ContentHash hash, byte[] chunk) {
        ChunkLocation existing = chunkIndex.find(hash);
        if (existing != null) {
            recordUsage(existing);
            return new PendingChunk(existing);
        }
        PendingChunk pendingChunk = new PendingChunk();
        if (chunk.length >= BLOCK_SIZE) {
            writeBlock(chunk, List.of(new CompressedBlock.ChunkEntry(hash, pendingChunk, 0, chunk.length)));
        } else {
            pendingChunkEntries.add(
                    new CompressedBlock.ChunkEntry(hash, pendingChunk, blockBuffer.size(), chunk.length));
            blockBuffer.writeBytes(chunk);
            if (blockBuffer.size() >= BLOCK_SIZE) {
                flush();
            }
        }
        return pendingChunk;
    }

    /**
     * Hashes, deduplicates and compresses a chunk of a stream, without changing the repository. Several threads can
     * do that in parallel.
     *
     * @param splitOffsets the ascending positions at which to split the chunk, unless all of it is already stored
     */
    public PreparedChunk prepare(byte[] chunk, int[] splitOffsets) {
        return PreparedChunk.of(chunk, splitOffsets, this::find);
    }

    /** Stores a prepared chunk, and returns its parts in order. */
    public synchronized List<StoredChunk> store(PreparedChunk chunk) {
        // An equal chunk may have been stored since this one was prepared.
        ChunkLocation existing = chunkIndex.find(chunk.hash());
        if (existing != null) {
            recordUsage(existing);
            return List.of(new StoredChunk(chunk.hash(), existing));
        }
        chunk.reusedLocations().forEach(this::recordUsage);
        chunk.blocks().forEach(this::writeBlock);
        return chunk.parts();
    }

    /** Assigns a location to every pending chunk. */
    public synchronized void flush() {
        if (!pendingChunkEntries.isEmpty()) {
            byte[] content = blockBuffer.toByteArray();
            List<CompressedBlock.ChunkEntry> chunks = List.copyOf(pendingChunkEntries);
            blockBuffer.reset();
            pendingChunkEntries.clear();
            writeBlock(content, chunks);
        }
    }

    /** Returns the number of bytes added to the repository. */
    public synchronized long storedBytes() {
        return storedBytes + packSize;
    }

    /** Writes all remaining data and waits for the uploads. */
    public synchronized void finish() {
        flush();
        finishPack();
        uploadQueue.awaitCompletion();
    }

    /** Returns the packs that the finished run references. */
    public synchronized Map<PackId, PackUsage> referencedPacks() {
        Map<PackId, PackUsage> packs = new HashMap<>();
        usedBytesByPack.forEach((pack, bytes) -> {
            PackUsage all = Objects.requireNonNull(usageByPack.get(pack));
            packs.put(
                    pack,
                    new PackUsage(all.storedBytes(), all.uncompressedSize(), Math.min(bytes, all.uncompressedSize())));
        });
        return packs;
    }

    /** Deletes all packs written. No other run can use them until a manifest references them. */
    public synchronized void deleteWrittenPacks() {
        uploadQueue.close();
        for (int number = 0; number <= currentPackId.number(); number++) {
            blobStore.delete(new PackId(writerId, number).fileName());
        }
    }

    @Override
    public void close() {
        uploadQueue.close();
    }

    private synchronized @Nullable ChunkLocation find(ContentHash hash) {
        return chunkIndex.find(hash);
    }

    private void recordUsage(ChunkLocation chunk) {
        usedBytesByPack.merge(chunk.pack(), (long) chunk.size(), Long::sum);
    }

    private void writeBlock(byte[] content, List<CompressedBlock.ChunkEntry> chunks) {
        writeBlock(CompressedBlock.compress(
                content,
                content.length > BLOCK_SIZE
                        ? CompressedBlock.FAST_COMPRESSION_LEVEL
                        : CompressedBlock.HIGH_COMPRESSION_LEVEL,
                chunks));
    }

    private void writeBlock(CompressedBlock compressed) {
        int offset = packSize;
        int length = FrameCipher.sealedLength(compressed.length());
        if (offset + length > packBuffer.length) {
            packBuffer =
                    Arrays.copyOf(packBuffer, Math.max(offset + length, Math.min(2 * packBuffer.length, PACK_SIZE)));
        }
        FrameCipher.seal(currentPackKey, offset, compressed.bytes(), compressed.length(), packBuffer, offset);
        packSize += length;
        for (CompressedBlock.ChunkEntry chunk : compressed.chunkEntries()) {
            ChunkLocation location = new ChunkLocation(currentPackId, offset, length, chunk.position(), chunk.size());
            chunk.pending().setLocation(location);
            chunkIndex.add(chunk.hash(), location);
            uncompressedSize += chunk.size();
            recordUsage(location);
        }
        if (packSize >= PACK_SIZE) {
            finishPack();
        }
    }

    private void finishPack() {
        if (packSize == 0) {
            return;
        }
        byte[] content = Arrays.copyOf(packBuffer, packSize);
        String file = currentPackId.fileName();
        usageByPack.put(currentPackId, new PackUsage(content.length, uncompressedSize, uncompressedSize));
        storedBytes += content.length;
        packSize = 0;
        uncompressedSize = 0;
        currentPackId = new PackId(writerId, currentPackId.number() + 1);
        currentPackKey = derivedKeys.deriveFileKey(currentPackId.fileName());
        uploadQueue.submit(() -> {
            if (!blobStore.create(file, content)) {
                throw new RepositoryException(
                        Reason.Exists,
                        blobStore + "/" + file + " already exists, although its name is random; retry the run");
            }
        });
    }
}
