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

    private static final int BLOCK = 512 << 10;
    private static final int PACK = 8 << 20;

    private final BlobStore blobStore;
    private final DerivedKeys derivedKeys;
    private final long writer;
    private final ChunkIndex known;
    private final UploadQueue uploads;

    /** The number of bytes that the run uses in each pack. */
    private final Map<PackId, Long> used = new HashMap<>();

    private final Map<PackId, PackUsage> facts;

    private final ByteArrayOutputStream block = new ByteArrayOutputStream();
    private final List<CompressedBlock.Member> waiting = new ArrayList<>();

    private byte[] pack = new byte[0];
    private int packSize;
    private PackId id;
    private SecretKey key;
    private long plain;
    private long stored;

    /**
     * @param others the packs that hold the known chunks
     */
    public PackWriter(
            BlobStore blobStore,
            DerivedKeys derivedKeys,
            long writer,
            ChunkIndex known,
            Map<PackId, PackUsage> others) {
        this.blobStore = blobStore;
        this.derivedKeys = derivedKeys;
        this.writer = writer;
        this.known = known;
        this.facts = new HashMap<>(others);
        this.uploads = new UploadQueue(blobStore.requests());
        this.id = new PackId(writer, 0);
        this.key = derivedKeys.keyOf(id.file());
    }

    /** Stores a chunk. A small one gets its location when its block is full or {@linkplain #flush flushed}. */
    public synchronized PendingChunk store(ContentHash hash, byte[] chunk) {
        ChunkLocation there = known.find(hash);
        if (there != null) {
            countUse(there);
            return new PendingChunk(there);
        }
        PendingChunk pendingChunk = new PendingChunk();
        if (chunk.length >= BLOCK) {
            write(chunk, List.of(new CompressedBlock.Member(hash, pendingChunk, 0, chunk.length)));
        } else {
            waiting.add(new CompressedBlock.Member(hash, pendingChunk, block.size(), chunk.length));
            block.writeBytes(chunk);
            if (block.size() >= BLOCK) {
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
        ChunkLocation there = known.find(chunk.hash());
        if (there != null) {
            countUse(there);
            return List.of(new StoredChunk(chunk.hash(), there));
        }
        chunk.reused().forEach(this::countUse);
        chunk.blocks().forEach(this::write);
        return chunk.parts();
    }

    /** Assigns a location to every pending chunk. */
    public synchronized void flush() {
        if (!waiting.isEmpty()) {
            byte[] content = block.toByteArray();
            List<CompressedBlock.Member> chunks = List.copyOf(waiting);
            block.reset();
            waiting.clear();
            write(content, chunks);
        }
    }

    /** Returns the number of bytes added to the repository. */
    public synchronized long stored() {
        return stored + packSize;
    }

    /** Writes all remaining data and waits for the uploads. */
    public synchronized void finish() {
        flush();
        endPack();
        uploads.finish();
    }

    /** Returns the packs that the finished run references. */
    public synchronized Map<PackId, PackUsage> packs() {
        Map<PackId, PackUsage> packs = new HashMap<>();
        used.forEach((pack, bytes) -> {
            PackUsage all = Objects.requireNonNull(facts.get(pack));
            packs.put(pack, new PackUsage(all.stored(), all.plain(), Math.min(bytes, all.plain())));
        });
        return packs;
    }

    /** Deletes all packs written. No other run can use them until a manifest references them. */
    public synchronized void undo() {
        uploads.close();
        for (int number = 0; number <= id.number(); number++) {
            blobStore.delete(new PackId(writer, number).file());
        }
    }

    @Override
    public void close() {
        uploads.close();
    }

    private synchronized @Nullable ChunkLocation find(ContentHash hash) {
        return known.find(hash);
    }

    private void countUse(ChunkLocation chunk) {
        used.merge(chunk.pack(), (long) chunk.size(), Long::sum);
    }

    private void write(byte[] content, List<CompressedBlock.Member> chunks) {
        write(CompressedBlock.of(
                content, content.length > BLOCK ? CompressedBlock.FAST : CompressedBlock.THOROUGH, chunks));
    }

    private void write(CompressedBlock compressed) {
        int offset = packSize;
        int length = FrameCipher.sealedLength(compressed.length());
        if (offset + length > pack.length) {
            pack = Arrays.copyOf(pack, Math.max(offset + length, Math.min(2 * pack.length, PACK)));
        }
        FrameCipher.seal(key, offset, compressed.bytes(), compressed.length(), pack, offset);
        packSize += length;
        for (CompressedBlock.Member chunk : compressed.members()) {
            ChunkLocation location = new ChunkLocation(id, offset, length, chunk.position(), chunk.size());
            chunk.placed().at(location);
            known.add(chunk.hash(), location);
            plain += chunk.size();
            countUse(location);
        }
        if (packSize >= PACK) {
            endPack();
        }
    }

    private void endPack() {
        if (packSize == 0) {
            return;
        }
        byte[] content = Arrays.copyOf(pack, packSize);
        String file = id.file();
        facts.put(id, new PackUsage(content.length, plain, plain));
        stored += content.length;
        packSize = 0;
        plain = 0;
        id = new PackId(writer, id.number() + 1);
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
