package io.davit.registry.watchcache;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compresses the objects that are written while a cache is large. */
final class CacheCompression {

    /** The total object size up to which nothing is compressed. */
    static final long THRESHOLD_BYTES = 8L << 20;

    private static final Logger LOG = System.getLogger(CacheCompression.class.getName());

    /** The size of the dictionary's training sample. Training blocks writers for about 30 ms at this size. */
    private static final int DICTIONARY_SAMPLE_BYTES = 256 * 1024;

    private static final int MAX_SAMPLE_BYTES = 8 * 1024;

    private final List<byte[]> dictionarySamples = new ArrayList<>();
    private int sampledBytes;
    private long totalBytes;
    private @Nullable CompressionDictionary dictionary;

    /** Accounts for a new object and returns the form in which to cache it. */
    synchronized CachedObject trackAndCompress(CachedObject object) {
        totalBytes += object.size();
        if (totalBytes <= THRESHOLD_BYTES || !object.isReadable()) {
            return object;
        }
        if (sampledBytes < DICTIONARY_SAMPLE_BYTES) {
            addDictionarySample(object.json());
        }
        return dictionary == null ? object : object.compressWith(dictionary);
    }

    synchronized void untrack(CachedObject object) {
        totalBytes -= object.size();
    }

    private void addDictionarySample(byte[] json) {
        byte[] sample = Arrays.copyOf(json, Math.min(json.length, MAX_SAMPLE_BYTES));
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
