package io.davit.repository.pack;

import com.github.luben.zstd.Zstd;
import io.davit.repository.blobstore.Place;
import io.davit.repository.chunk.Hash;
import io.davit.repository.crypto.Frames;
import io.davit.repository.crypto.Secrets;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.transfer.Uploads;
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
public final class Packer implements AutoCloseable {

    private static final int BLOCK = 512 << 10;
    private static final int PACK = 8 << 20;
    private static final int FAST = 3;
    private static final int THOROUGH = 9;

    private final Place place;
    private final Secrets secrets;
    private final long writer;
    private final KnownChunks known;
    private final Uploads uploads;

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

    private record Waiting(Hash hash, Placed placed, int position, int size) {}

    /**
     * @param others the packs that hold the known chunks
     */
    public Packer(Place place, Secrets secrets, long writer, KnownChunks known, Map<PackId, PackUsage> others) {
        this.place = place;
        this.secrets = secrets;
        this.writer = writer;
        this.known = known;
        this.facts = new HashMap<>(others);
        this.uploads = new Uploads(place.requests());
        this.id = new PackId(writer, 0);
        this.key = secrets.keyOf(id.file());
    }

    /**
     * @param alone whether the chunk needs its location immediately, instead of sharing a block with others
     */
    public synchronized Placed store(Hash hash, byte[] chunk, boolean alone) {
        Location there = known.find(hash);
        if (there != null) {
            used.merge(there.pack(), (long) there.size(), Long::sum);
            return new Placed(there);
        }
        Placed placed = new Placed();
        if (alone || chunk.length >= BLOCK) {
            write(chunk, List.of(new Waiting(hash, placed, 0, chunk.length)));
        } else {
            waiting.add(new Waiting(hash, placed, block.size(), chunk.length));
            block.writeBytes(chunk);
            if (block.size() >= BLOCK) {
                placeAll();
            }
        }
        return placed;
    }

    /** Assigns a location to every pending chunk. */
    public synchronized void placeAll() {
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
        placeAll();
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
            place.delete(new PackId(writer, number).file());
        }
    }

    @Override
    public void close() {
        uploads.close();
    }

    private void write(byte[] content, List<Waiting> chunks) {
        int offset = packSize;
        int compression = content.length > BLOCK ? FAST : THOROUGH;
        byte[] sealed = Frames.seal(key, offset, Zstd.compress(content, compression));
        pack.add(sealed);
        packSize += sealed.length;
        plain += content.length;
        for (Waiting chunk : chunks) {
            Location location = new Location(id, offset, sealed.length, chunk.position(), chunk.size());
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
        key = secrets.keyOf(id.file());
        uploads.start(() -> {
            if (!place.create(file, content)) {
                throw new RepositoryException(
                        Reason.Exists,
                        place + "/" + file + " already exists, although its name is random; retry the run");
            }
        });
    }
}
