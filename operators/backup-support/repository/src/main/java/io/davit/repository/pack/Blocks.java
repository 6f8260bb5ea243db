package io.davit.repository.pack;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import io.davit.repository.blobstore.Place;
import io.davit.repository.chunk.Cutter;
import io.davit.repository.crypto.Frames;
import io.davit.repository.crypto.Secrets;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.transfer.HeapShare;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/** Reads chunks, and caches the blocks that hold many small ones. */
public final class Blocks {

    /** The folder that lists corrupt packs, so that new runs do not reuse them. */
    public static final String DAMAGED = "damaged/";

    /** Larger blocks are not cached: they belong to large entries and are read once. */
    private static final int LARGEST_KEPT = 1 << 20;

    private static final long MOST_KEPT = HeapShare.items(24, 1, 32 << 20);

    private static final int MOST_AHEAD = HeapShare.items(8, 3 * Cutter.LARGEST, 4);

    private final Place place;
    private final Secrets secrets;
    private final Map<Block, byte[]> kept = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<PackId, SecretKey> keys = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<PackId, SecretKey> eldest) {
            return size() > 1000;
        }
    };
    private long bytesKept;

    private record Block(PackId pack, int offset) {}

    public Blocks(Place place, Secrets secrets) {
        this.place = place;
        this.secrets = secrets;
    }

    public static String damagedPack(String file) {
        return PackId.FOLDER + file.substring(DAMAGED.length());
    }

    public byte[] read(Location chunk) {
        Block block = new Block(chunk.pack(), chunk.offset());
        byte[] content = kept(block);
        if (content == null) {
            content = load(chunk);
            if (content.length <= LARGEST_KEPT) {
                keep(block, content);
            }
        }
        return chunk.size() == content.length
                ? content
                : Arrays.copyOfRange(content, chunk.position(), chunk.position() + chunk.size());
    }

    /** Returns how many chunks of a large entry to read ahead. */
    public int ahead() {
        return Math.min(place.requests(), MOST_AHEAD);
    }

    /** Starts reading a chunk asynchronously. */
    public CompletableFuture<byte[]> start(Location chunk) {
        return ahead() == 1
                ? CompletableFuture.completedFuture(read(chunk))
                : CompletableFuture.supplyAsync(
                        () -> read(chunk), task -> Thread.ofVirtual().start(task));
    }

    private byte[] load(Location chunk) {
        String file = chunk.pack().file();
        byte[] stored = place.read(file, chunk.offset(), chunk.length());
        if (stored.length < chunk.length()) {
            throw damaged(file, "it is truncated before byte " + (chunk.offset() + chunk.length()), null);
        }
        try {
            byte[] packed = Frames.open(keyOf(chunk.pack()), chunk.offset(), stored);
            return Zstd.decompress(packed, (int) Zstd.getFrameContentSize(packed));
        } catch (GeneralSecurityException | ZstdException e) {
            throw damaged(
                    file,
                    "the " + chunk.length() + " bytes at offset " + chunk.offset() + " fail the integrity check",
                    e);
        }
    }

    private RepositoryException damaged(String file, String how, @Nullable Exception cause) {
        try {
            place.create(DAMAGED + file.substring(PackId.FOLDER.length()), how.getBytes(StandardCharsets.UTF_8));
        } catch (RepositoryException onlyForReading) {
            // The next reader with write access will detect the corruption too.
        }
        return new RepositoryException(
                Reason.Damaged,
                place + "/" + file + " is damaged: " + how
                        + "; the runs that need it cannot be restored unless the file is recovered, so take a new backup",
                cause);
    }

    private synchronized SecretKey keyOf(PackId pack) {
        return keys.computeIfAbsent(pack, each -> secrets.keyOf(each.file()));
    }

    private synchronized byte @Nullable [] kept(Block block) {
        return kept.get(block);
    }

    private synchronized void keep(Block block, byte[] content) {
        byte[] before = kept.put(block, content);
        bytesKept += content.length - (before == null ? 0 : before.length);
        Iterator<byte[]> eldest = kept.values().iterator();
        while (bytesKept > MOST_KEPT && eldest.hasNext()) {
            bytesKept -= eldest.next().length;
            eldest.remove();
        }
    }
}
