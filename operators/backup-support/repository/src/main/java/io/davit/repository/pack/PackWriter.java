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
    private final UploadQueue uploads;

    /** The number of bytes that the run uses in each pack. */
    private final Map<PackId, Long> usedBytes = new HashMap<>();

    private final Map<PackId, PackUsage> usage;

    private final ByteArrayOutputStream block = new ByteArrayOutputStream();
    private final List<CompressedBlock.Member> pending = new ArrayList<>();

    private byte[] pack = new byte[0];
    private int packSize;
    private PackId id;
    private SecretKey key;
    private long uncompressedSize;
    private long storedBytes;

    /**
     * @param others the packs that hold the known chunks
     */
    public PackWriter(
            BlobStore blobStore,
            DerivedKeys derivedKeys,
            long writerId,
            ChunkIndex chunkIndex,
            Map<PackId, PackUsage> others) {
        this.blobStore = blobStore;
        this.derivedKeys = derivedKeys;
        this.writerId = writerId;
        this.chunkIndex = chunkIndex;
        this.usage = new HashMap<>(others);
        this.uploads = new UploadQueue(blobStore.concurrency());
        this.id = new PackId(writerId, 0);
        this.key = derivedKeys.keyOf(id.file());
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
            write(chunk, List.of(new CompressedBlock.Member(hash, pendingChunk, 0, chunk.length)));
        } else {
            pending.add(new CompressedBlock.Member(hash, pendingChunk, block.size(), chunk.length));
            block.writeBytes(chunk);
            if (block.size() >= BLOCK_SIZE) {
                flush();
            }
        }
        return pendingChunk;
    }

    /**
     * Hashes, deduplicates and compresses a chunk of a stream, without changing the repository. Several threads can
     * do that in parallel.
     *
     * @param cuts the ascending positions at which to split the chunk, unless all of it is already stored
     */
    public PreparedChunk prepare(byte[] chunk, int[] cuts) {
        return PreparedChunk.of(chunk, cuts, this::find);
    }

    /** Stores a prepared chunk, and returns its parts in order. */
    public synchronized List<StoredChunk> store(PreparedChunk chunk) {
        // An equal chunk may have been stored since this one was prepared.
        ChunkLocation existing = chunkIndex.find(chunk.hash());
        if (existing != null) {
            recordUsage(existing);
            return List.of(new StoredChunk(chunk.hash(), existing));
        }
        chunk.reused().forEach(this::recordUsage);
        chunk.blocks().forEach(this::write);
        return chunk.parts();
    }

    /** Assigns a location to every pending chunk. */
    public synchronized void flush() {
        if (!pending.isEmpty()) {
            byte[] content = block.toByteArray();
            List<CompressedBlock.Member> chunks = List.copyOf(pending);
            block.reset();
            pending.clear();
            write(content, chunks);
        }
    }

    /** Returns the number of bytes added to the repository. */
    public synchronized long storedBytes() {
        return storedBytes + packSize;
    }

    /** Writes all remaining data and waits for the uploads. */
    public synchronized void finish() {
        flush();
        endPack();
        uploads.finish();
    }

    /** Returns the packs that the finished run references. */
    public synchronized Map<PackId, PackUsage> referencedPacks() {
        Map<PackId, PackUsage> packs = new HashMap<>();
        usedBytes.forEach((pack, bytes) -> {
            PackUsage all = Objects.requireNonNull(usage.get(pack));
            packs.put(
                    pack,
                    new PackUsage(all.storedBytes(), all.uncompressedSize(), Math.min(bytes, all.uncompressedSize())));
        });
        return packs;
    }

    /** Deletes all packs written. No other run can use them until a manifest references them. */
    public synchronized void deleteWrittenPacks() {
        uploads.close();
        for (int number = 0; number <= id.number(); number++) {
            blobStore.delete(new PackId(writerId, number).file());
        }
    }

    @Override
    public void close() {
        uploads.close();
    }

    private synchronized @Nullable ChunkLocation find(ContentHash hash) {
        return chunkIndex.find(hash);
    }

    private void recordUsage(ChunkLocation chunk) {
        usedBytes.merge(chunk.pack(), (long) chunk.size(), Long::sum);
    }

    private void write(byte[] content, List<CompressedBlock.Member> chunks) {
        write(CompressedBlock.of(
                content,
                content.length > BLOCK_SIZE ? CompressedBlock.FAST_LEVEL : CompressedBlock.HIGH_LEVEL,
                chunks));
    }

    private void write(CompressedBlock compressed) {
        int offset = packSize;
        int length = FrameCipher.sealedLength(compressed.length());
        if (offset + length > pack.length) {
            pack = Arrays.copyOf(pack, Math.max(offset + length, Math.min(2 * pack.length, PACK_SIZE)));
        }
        FrameCipher.seal(key, offset, compressed.bytes(), compressed.length(), pack, offset);
        packSize += length;
        for (CompressedBlock.Member chunk : compressed.members()) {
            ChunkLocation location = new ChunkLocation(id, offset, length, chunk.position(), chunk.size());
            chunk.pending().setLocation(location);
            chunkIndex.add(chunk.hash(), location);
            uncompressedSize += chunk.size();
            recordUsage(location);
        }
        if (packSize >= PACK_SIZE) {
            endPack();
        }
    }

    private void endPack() {
        if (packSize == 0) {
            return;
        }
        byte[] content = Arrays.copyOf(pack, packSize);
        String file = id.file();
        usage.put(id, new PackUsage(content.length, uncompressedSize, uncompressedSize));
        storedBytes += content.length;
        packSize = 0;
        uncompressedSize = 0;
        id = new PackId(writerId, id.number() + 1);
        key = derivedKeys.keyOf(id.file());
        uploads.start(() -> {
            if (!blobStore.create(file, content)) {
                throw new RepositoryException(
                        Reason.Exists,
                        blobStore + "/" + file + " already exists, although its name is random; retry the run");
            }
        });
    }
}
