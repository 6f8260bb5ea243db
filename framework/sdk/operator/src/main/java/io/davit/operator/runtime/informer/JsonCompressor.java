package io.davit.operator.runtime.informer;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Compresses the objects of one kind individually with DEFLATE, using an earlier object as the preset dictionary. The
 * objects of an operator differ in little more than their names, so that removes most of each.
 */
final class JsonCompressor implements AutoCloseable {

    /** The index of the dictionary, and the uncompressed length. */
    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    private static final int MAX_DICTIONARY_SAMPLE_BYTES = 4096;

    private final List<byte[]> dictionaries = new CopyOnWriteArrayList<>();
    private @Nullable Deflater deflater;
    private byte[] previousDictionarySample = new byte[0];
    private long compressedObjectCount;

    synchronized byte[] compress(byte[] json) {
        // The first objects have no status yet, so later ones are sampled too, at intervals that double.
        if (Long.bitCount(++compressedObjectCount) == 1) {
            byte[] sample = Arrays.copyOf(json, Math.min(json.length, MAX_DICTIONARY_SAMPLE_BYTES));
            dictionaries.add(ByteBuffer.allocate(previousDictionarySample.length + sample.length)
                    .put(previousDictionarySample)
                    .put(sample)
                    .array());
            previousDictionarySample = sample;
        }
        if (deflater == null) {
            deflater = new Deflater(Deflater.BEST_SPEED, true);
        }
        deflater.reset();
        deflater.setDictionary(dictionaries.getLast());
        deflater.setInput(json);
        deflater.finish();
        byte[] result = new byte[HEADER_BYTES + json.length / 2 + 1];
        ByteBuffer.wrap(result).put((byte) (dictionaries.size() - 1)).putInt(json.length);
        int length = HEADER_BYTES;
        while (!deflater.finished()) {
            if (length == result.length) {
                result = Arrays.copyOf(result, 2 * length);
            }
            length += deflater.deflate(result, length, result.length - length);
        }
        return Arrays.copyOf(result, length);
    }

    byte[] decompress(byte[] compressed) {
        ByteBuffer input = ByteBuffer.wrap(compressed);
        byte[] dictionary = dictionaries.get(input.get());
        byte[] json = new byte[input.getInt()];
        Inflater inflater = new Inflater(true);
        try {
            inflater.setDictionary(dictionary);
            inflater.setInput(input);
            if (inflater.inflate(json) != json.length) {
                throw new DataFormatException("the data is truncated");
            }
            return json;
        } catch (DataFormatException e) {
            throw new IllegalStateException("a cached object is corrupt", e);
        } finally {
            inflater.end();
        }
    }

    /** Frees the compressor's native memory. */
    @Override
    public synchronized void close() {
        if (deflater != null) {
            deflater.end();
            deflater = null;
        }
    }
}
