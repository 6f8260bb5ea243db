package io.davit.repository.chunk;

import io.davit.repository.crypto.DerivedKeys;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Splits a stream by content-defined chunking, so that an insertion or deletion changes only the neighboring chunks.
 *
 * <p>The algorithm is FastCDC: a chunk ends where the highest bits of a rolling hash over the last 64 bytes are zero.
 * More bits are tested before the average size and fewer after it, which narrows the size distribution.
 *
 * @see <a href="https://www.usenix.org/conference/atc16/technical-sessions/presentation/xia">Xia et al., FastCDC
 *     (2016)</a>
 */
public final class Chunker {

    public static final int SMALLEST = 256 << 10;
    static final int AVERAGE = 1 << 20;
    public static final int LARGEST = 4 << 20;

    private static final long BEFORE_AVERAGE = -1L << (64 - 22);
    private static final long AFTER_AVERAGE = -1L << (64 - 18);

    /**
     * The gear table: a random number per byte value. It is secret to the repository, because chunk sizes would
     * otherwise reveal known content.
     */
    private final long[] numbers = new long[256];

    public Chunker(DerivedKeys derivedKeys) {
        ByteBuffer.wrap(derivedKeys.derive("where contents are cut", numbers.length * Long.BYTES))
                .asLongBuffer()
                .get(numbers);
    }

    public interface ChunkConsumer {
        /**
         * @param only whether this chunk is the entire content
         */
        void next(byte[] chunk, boolean only);
    }

    /** Splits the content into chunks. There is at least one, which may be empty. */
    public void split(InputStream content, ChunkConsumer chunks) throws IOException {
        // Allocate no more than the content needs: most entries are single objects.
        byte[] buffer = content.readNBytes(2 * LARGEST);
        int from = 0;
        int to = buffer.length;
        boolean first = true;
        do {
            int end = end(buffer, from, to);
            chunks.next(Arrays.copyOfRange(buffer, from, end), first && end == to);
            first = false;
            from = end;
            if (to - from < LARGEST && to == 2 * LARGEST) {
                System.arraycopy(buffer, from, buffer, 0, to - from);
                to -= from;
                from = 0;
                to += content.readNBytes(buffer, to, buffer.length - to);
            }
        } while (from < to);
    }

    /** Returns the end of the chunk that starts at {@code from}. */
    int end(byte[] bytes, int from, int to) {
        if (to - from <= SMALLEST) {
            return to;
        }
        int last = Math.min(to, from + LARGEST);
        int average = Math.min(last, from + AVERAGE);
        long hash = 0;
        int at = from + SMALLEST;
        for (; at < average; at++) {
            hash = (hash << 1) + numbers[bytes[at] & 0xff];
            if ((hash & BEFORE_AVERAGE) == 0) {
                return at + 1;
            }
        }
        for (; at < last; at++) {
            hash = (hash << 1) + numbers[bytes[at] & 0xff];
            if ((hash & AFTER_AVERAGE) == 0) {
                return at + 1;
            }
        }
        return last;
    }
}
