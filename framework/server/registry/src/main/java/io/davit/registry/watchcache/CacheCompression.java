package io.davit.registry.watchcache;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compresses the objects that are written while a cache is large.
 *
 * <p>Uncompressed, 700,000 objects of 1.5 KB take 2.8 GB. Reading cold objects from the store instead would work only
 * for the embedded store.
 */
final class CacheCompression {

    /** The total object size up to which nothing is compressed. */
    static final long THRESHOLD_BYTES = 8L << 20;

    private static final Logger LOG = System.getLogger(CacheCompression.class.getName());

    /** The size of the dictionary's training sample. Training blocks writers for about 30 ms at this size. */
    private static final int DICTIONARY_SAMPLE_BYTES = 256 * 1024;

    private static final int MAX_SAMPLE_BYTES = 8 * 1024;

    /** How much the compressed size varies with contents such as timestamps. */
    private static final int NOISE_BYTES = 64;

    private final List<byte[]> dictionarySamples = new ArrayList<>();
    private int sampledBytes;
    private long totalBytes;
    private volatile @Nullable CompressionDictionary dictionary;

    /** Accounts for a new object and returns the form in which to cache it. */
    synchronized CachedObject trackAndCompress(CachedObject object) {
        totalBytes += object.size();
        if (totalBytes <= THRESHOLD_BYTES || !object.isReadable()) {
            return object;
        }
        for (int from = 0; from < object.size() && sampledBytes < DICTIONARY_SAMPLE_BYTES; from += MAX_SAMPLE_BYTES) {
            addDictionarySample(
                    Arrays.copyOfRange(object.json(), from, Math.min(object.size(), from + MAX_SAMPLE_BYTES)));
        }
        return compress(object);
    }

    /** Compresses an object if this cache has started to do so. */
    CachedObject compress(CachedObject object) {
        CompressionDictionary trained = dictionary;
        return trained == null || !object.isReadable() ? object : object.compressWith(trained);
    }

    /** Returns how much larger a new value is than the old one when both are compressed; 0 if they would not be. */
    long growth(byte[] before, byte[] after) {
        CompressionDictionary trained = dictionary;
        return trained == null ? 0 : trained.compress(after).length - trained.compress(before).length - NOISE_BYTES;
    }

    synchronized void untrack(CachedObject object) {
        totalBytes -= object.size();
    }

    private void addDictionarySample(byte[] sample) {
        dictionarySamples.add(sample);
        sampledBytes += sample.length;
        if (sampledBytes >= DICTIONARY_SAMPLE_BYTES) {
            try {
                dictionary = CompressionDictionary.train(dictionarySamples);
            } catch (LinkageError e) {
                LOG.log(
                        Level.WARNING,
                        "cannot load Zstandard, so cached objects are uncompressed and use more memory: {0}",
                        e.getMessage());
            }
            dictionarySamples.clear();
        }
    }
}
