package io.davit.registry.watchcache;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdDictCompress;
import com.github.luben.zstd.ZstdDictDecompress;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A Zstandard dictionary for the objects of one resource. Most redundancy is between objects, so a dictionary makes
 * them both smaller and faster to decompress. Its native memory is freed once no object references it.
 */
final class CompressionDictionary {

    private static final int DICTIONARY_SIZE_BYTES = 16 * 1024;
    private static final int COMPRESSION_LEVEL = 1;
    private static final Cleaner CLEANER = Cleaner.create();

    private final ContextPool contextPool;

    private CompressionDictionary(byte[] content) {
        contextPool = new ContextPool(content);
        CLEANER.register(this, contextPool::close);
    }

    static CompressionDictionary train(List<byte[]> samples) {
        byte[] content = new byte[DICTIONARY_SIZE_BYTES];
        long size = Zstd.trainFromBuffer(samples.toArray(byte[][]::new), content, false, COMPRESSION_LEVEL);
        // Training can fail, as on samples with nothing in common. Any bytes are a valid dictionary.
        return new CompressionDictionary(Zstd.isError(size) ? samples.getFirst() : Arrays.copyOf(content, (int) size));
    }

    synchronized byte[] compress(byte[] plain) {
        return contextPool.compressor.compress(plain);
    }

    /**
     * @param size the uncompressed size
     */
    byte[] decompress(byte[] compressed, int size) {
        ZstdDecompressCtx reader = contextPool.acquireDecompressor();
        try {
            return reader.decompress(compressed, size);
        } finally {
            contextPool.idleDecompressors.add(reader);
            Reference.reachabilityFence(this);
        }
    }

    /** The native contexts, each used by one thread at a time. */
    private static final class ContextPool {

        private final ZstdDictCompress compressDictionary;
        private final ZstdDictDecompress decompressDictionary;
        private final ZstdCompressCtx compressor;
        private final Queue<ZstdDecompressCtx> idleDecompressors = new ConcurrentLinkedQueue<>();

        ContextPool(byte[] content) {
            compressDictionary = new ZstdDictCompress(content, COMPRESSION_LEVEL);
            decompressDictionary = new ZstdDictDecompress(content);
            compressor = new ZstdCompressCtx().loadDict(compressDictionary).setDictID(false);
        }

        ZstdDecompressCtx acquireDecompressor() {
            ZstdDecompressCtx idle = idleDecompressors.poll();
            return idle == null ? new ZstdDecompressCtx().loadDict(decompressDictionary) : idle;
        }

        void close() {
            compressor.close();
            idleDecompressors.forEach(ZstdDecompressCtx::close);
            compressDictionary.close();
            decompressDictionary.close();
        }
    }
}
