package io.davit.repository.pack;

import com.github.luben.zstd.Zstd;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.crypto.FrameCipher;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.transfer.UploadQueue;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.crypto.SecretKey;

/**
 * Deduplicates chunks and writes them into packs. Small chunks are compressed together, because API objects compressed
 * individually would take several times the space.
 */
public final class PackWriter implements AutoCloseable {

    private static final int BLOCK = 512 << 10;
    private static final int PACK = 8 << 20;
    private static final int FAST = 3;
    private static final int THOROUGH = 9;

    private final BlobStore blobStore;
    private final DerivedKeys derivedKeys;
    private final long writer;
    private final ChunkIndex known;
    private final UploadQueue uploads;

    /** The number of bytes that the run uses in each pack. */
    private final Map<PackId, Long> used = new HashMap<>();

    private final Map<PackId, PackUsage> facts;

    private final ByteArrayOutputStream block = new ByteArrayOutputStream();
    private final List<Waiting> waiting = new ArrayList<>();

    private final List<byte[]> pack = new ArrayList<>();
    private int packSize;
    private PackId id;
    private SecretKey key;
    private long plain;
    private long stored;

    private record Waiting(ContentHash hash, PendingChunk placed, int position, int size) {}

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

    /**
     * @param alone whether the chunk needs its location immediately, instead of sharing a block with others
     */
    public synchronized PendingChunk store(ContentHash hash, byte[] chunk, boolean alone) {
        ChunkLocation there = known.find(hash);
        if (there != null) {
            used.merge(there.pack(), (long) there.size(), Long::sum);
            return new PendingChunk(there);
        }
        PendingChunk pendingChunk = new PendingChunk();
        if (alone || chunk.length >= BLOCK) {
            write(chunk, List.of(new Waiting(hash, pendingChunk, 0, chunk.length)));
        } else {
            waiting.add(new Waiting(hash, pendingChunk, block.size(), chunk.length));
            block.writeBytes(chunk);
            if (block.size() >= BLOCK) {
                flush();
            }
        }
        return pendingChunk;
    }

    /** Assigns a location to every pending chunk. */
    public synchronized void flush() {
        if (!waiting.isEmpty()) {
            byte[] content = block.toByteArray();
            List<Waiting> chunks = List.copyOf(waiting);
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

    private void write(byte[] content, List<Waiting> chunks) {
        int offset = packSize;
        int compression = content.length > BLOCK ? FAST : THOROUGH;
        byte[] sealed = FrameCipher.seal(key, offset, Zstd.compress(content, compression));
        pack.add(sealed);
        packSize += sealed.length;
        plain += content.length;
        for (Waiting chunk : chunks) {
            ChunkLocation location = new ChunkLocation(id, offset, sealed.length, chunk.position(), chunk.size());
            chunk.placed().at(location);
            known.add(chunk.hash(), location);
        }
        used.merge(id, (long) content.length, Long::sum);
        if (packSize >= PACK) {
            endPack();
        }
    }

    private void endPack() {
        if (packSize == 0) {
            return;
        }
        byte[] content = new byte[packSize];
        pack.forEach(ByteBuffer.wrap(content)::put);
        String file = id.file();
        facts.put(id, new PackUsage(content.length, plain, plain));
        stored += content.length;
        pack.clear();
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
