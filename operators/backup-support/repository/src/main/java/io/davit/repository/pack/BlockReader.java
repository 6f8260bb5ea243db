package io.davit.repository.pack;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.crypto.FrameCipher;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.pack.ChunkLocation.Block;
import io.davit.repository.transfer.HeapBudget;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/** Reads chunks, and caches the blocks that hold many small ones. */
public final class BlockReader {

    /** The folder that lists corrupt packs, so that new runs do not reuse them. */
    public static final String CORRUPT_MARKER_FOLDER = "damaged/";

    /** Larger blocks are not cached: they belong to large entries and are read once. */
    public static final int MAX_CACHED_BLOCK_SIZE = 1 << 20;

    private static final long MAX_CACHED_BYTES = HeapBudget.maxItemsInHeapFraction(24, 1, 32 << 20);

    private final BlobStore blobStore;

    /** Guava's cache, because Caffeine may evict a new block in favor of those that were read often and are done with. */
    private final Cache<Block, byte[]> blockCache = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(MAX_CACHED_BYTES)
            .weigher((Block block, byte[] content) -> content.length)
            .build();

    private final LoadingCache<PackId, SecretKey> packKeyCache;
    private final Map<Block, RepositoryException> lostBlocks = new ConcurrentHashMap<>();

    public BlockReader(BlobStore blobStore, DerivedKeys derivedKeys) {
        this.blobStore = blobStore;
        this.packKeyCache = CacheBuilder.newBuilder()
                .maximumSize(1000)
                .build(CacheLoader.from(pack -> derivedKeys.deriveFileKey(pack.fileName())));
    }

    public static String packFileForCorruptMarker(String file) {
        return PackId.FOLDER + file.substring(CORRUPT_MARKER_FOLDER.length());
    }

    public byte[] read(ChunkLocation chunk) {
        byte[] content = readBlock(chunk);
        return chunk.size() == content.length
                ? content
                : Arrays.copyOfRange(content, chunk.position(), chunk.position() + chunk.size());
    }

    /** Returns how many blocks to read concurrently. */
    public int concurrency() {
        return blobStore.concurrency();
    }

    /** Starts reading the entire block that holds a chunk. The caller must not modify the result. */
    public CompletableFuture<byte[]> readBlockAsync(ChunkLocation chunk) {
        return CompletableFuture.supplyAsync(
                () -> readBlock(chunk), concurrency() == 1 ? Runnable::run : Thread::startVirtualThread);
    }

    /** Returns whether this reader has found the chunk's block to be corrupt or missing. */
    public boolean isLost(ChunkLocation chunk) {
        return lostBlocks.containsKey(chunk.block());
    }

    private byte[] readBlock(ChunkLocation chunk) {
        byte[] content = blockCache.getIfPresent(chunk.block());
        if (content == null) {
            content = loadUnlessLost(chunk);
            if (content.length <= MAX_CACHED_BLOCK_SIZE) {
                blockCache.put(chunk.block(), content);
            }
        }
        return content;
    }

    private byte[] loadUnlessLost(ChunkLocation chunk) {
        RepositoryException loss = lostBlocks.get(chunk.block());
        if (loss != null) {
            throw new RepositoryException(loss.reason(), String.valueOf(loss.getMessage()), loss.getCause());
        }
        try {
            return loadBlock(chunk);
        } catch (RepositoryException e) {
            if (e.isDataLoss()) {
                lostBlocks.put(chunk.block(), e);
            }
            throw e;
        }
    }

    private byte[] loadBlock(ChunkLocation chunk) {
        String file = chunk.pack().fileName();
        byte[] stored = blobStore.read(file, chunk.offset(), chunk.length());
        if (stored.length < chunk.length()) {
            throw markCorrupt(file, "it is truncated before byte " + (chunk.offset() + chunk.length()), null);
        }
        try {
            byte[] compressed = FrameCipher.open(packKeyCache.getUnchecked(chunk.pack()), chunk.offset(), stored);
            return Zstd.decompress(compressed, (int) Zstd.getFrameContentSize(compressed));
        } catch (GeneralSecurityException | ZstdException e) {
            throw markCorrupt(
                    file,
                    "the " + chunk.length() + " bytes at offset " + chunk.offset() + " fail the integrity check",
                    e);
        }
    }

    private RepositoryException markCorrupt(String file, String problem, @Nullable Exception cause) {
        try {
            blobStore.create(
                    CORRUPT_MARKER_FOLDER + file.substring(PackId.FOLDER.length()),
                    problem.getBytes(StandardCharsets.UTF_8));
        } catch (RepositoryException readOnly) {
            // The next reader with write access will detect the corruption too.
        }
        return new RepositoryException(
                Reason.Damaged,
                blobStore + "/" + file + " is damaged: " + problem
                        + "; recover the file from a replica, or take a new backup",
                cause);
    }
}
