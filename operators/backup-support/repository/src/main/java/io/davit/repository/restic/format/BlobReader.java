package io.davit.repository.restic.format;

import com.google.common.cache.CacheBuilder;
import io.davit.repository.chunk.ContentHash;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads blobs from their packs. Small blobs are read in cached blocks, because their neighbors usually follow. Thread-safe. */
public final class BlobReader {

    private static final int BLOCK_SIZE = 256 << 10;
    private static final int MAX_CACHED_BLOCKS = 32;

    private record Block(ContentHash pack, int number) {}

    private final ResticKey key;
    private final BlobIndex index;
    private final Function<ContentHash, PackFile.RangeReader> packReaderFactory;
    private final Consumer<ContentHash> onCorruption;
    private @Nullable Supplier<BlobReader> fallback;
    private final Map<Block, byte[]> cache = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumSize(MAX_CACHED_BLOCKS)
            .<Block, byte[]>build()
            .asMap();

    /** @param onCorruption receives the ID of a pack before a {@link FormatException} reports its corruption */
    public BlobReader(
            ResticKey key,
            BlobIndex index,
            Function<ContentHash, PackFile.RangeReader> packReaderFactory,
            Consumer<ContentHash> onCorruption) {
        this.key = key;
        this.index = index;
        this.packReaderFactory = packReaderFactory;
        this.onCorruption = onCorruption;
    }

    /** Returns a reader that looks for a corrupt blob in the packs of another reader. */
    public BlobReader withFallback(Supplier<BlobReader> other) {
        BlobReader reader = new BlobReader(key, index, packReaderFactory, onCorruption);
        reader.fallback = other;
        return reader;
    }

    BlobIndex index() {
        return index;
    }

    byte[] readChunk(int number) {
        return read(number, (blob, stored) -> blob.decode(key, stored));
    }

    InputStream openTree(int number) {
        return read(number, (blob, stored) -> blob.open(key, stored));
    }

    /** Returns a blob as it is stored, after authenticating it. */
    public byte[] readRaw(int number) {
        return read(number, (_, stored) -> {
            key.decrypt(stored);
            return stored;
        });
    }

    private <T> T read(int number, BiFunction<Blob, byte[], T> decoder) {
        Blob blob = index.getBlob(number);
        ContentHash pack = index.getPackForBlob(number).id();
        try {
            return decoder.apply(
                    blob,
                    blob.length() > BLOCK_SIZE
                            ? packReaderFactory.apply(pack).read(blob.offset(), blob.length())
                            : readFromBlocks(pack, blob));
        } catch (FormatException e) {
            onCorruption.accept(pack);
            if (fallback != null) {
                BlobReader other = fallback.get();
                int copy = other.index.find(blob.id(), blob.isTree());
                if (copy != BlobIndex.ABSENT) {
                    return other.read(copy, decoder);
                }
            }
            throw new FormatException("pack " + pack + " is damaged: " + e.getMessage(), e);
        }
    }

    private synchronized byte[] readFromBlocks(ContentHash pack, Blob blob) {
        ByteBuffer stored = ByteBuffer.allocate(blob.length());
        while (stored.hasRemaining()) {
            int at = blob.offset() + stored.position();
            byte[] block = cache.computeIfAbsent(
                    new Block(pack, at / BLOCK_SIZE),
                    each -> packReaderFactory.apply(pack).read(each.number() * BLOCK_SIZE, BLOCK_SIZE));
            if (block.length <= at % BLOCK_SIZE) {
                throw new FormatException("it is truncated");
            }
            stored.put(block, at % BLOCK_SIZE, Math.min(stored.remaining(), block.length - at % BLOCK_SIZE));
        }
        return stored.array();
    }
}
