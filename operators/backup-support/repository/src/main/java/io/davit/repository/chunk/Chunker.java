package io.davit.repository.chunk;

import io.davit.repository.crypto.DerivedKeys;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalInt;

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

    public static final int MIN_CHUNK_SIZE = 256 << 10;
    static final int AVERAGE_CHUNK_SIZE = 1 << 20;
    public static final int MAX_CHUNK_SIZE = 4 << 20;

    /** Reading in small steps lets the producer work during the search. All sizes above are multiples of this. */
    private static final int READ_SIZE = 64 << 10;

    private static final long STRICT_MASK = -1L << (64 - 22);
    private static final long LOOSE_MASK = -1L << (64 - 18);

    /**
     * The gear table: a random number per byte value. It is secret to the repository, because chunk sizes would
     * otherwise reveal known content.
     */
    private final long[] gearTable = new long[256];

    public Chunker(DerivedKeys derivedKeys) {
        ByteBuffer.wrap(derivedKeys.derive("where contents are cut", gearTable.length * Long.BYTES))
                .asLongBuffer()
                .get(gearTable);
    }

    public interface ChunkConsumer {
        /**
         * @param isOnlyChunk whether this chunk is the entire content
         */
        void accept(byte[] chunk, boolean isOnlyChunk);
    }

    /** Splits the content into chunks. There is at least one, which may be empty. */
    public void split(InputStream content, ChunkConsumer chunks) throws IOException {
        // Allocate no more than the content needs: most entries are single objects.
        byte[] buffer = content.readNBytes(MIN_CHUNK_SIZE + 1);
        if (buffer.length <= MIN_CHUNK_SIZE) {
            chunks.accept(buffer, true);
            return;
        }
        int filled = buffer.length;
        int from = MIN_CHUNK_SIZE;
        boolean first = true;
        while (filled > 0) {
            // The extra byte shows whether anything follows.
            int desired = from + READ_SIZE + 1;
            if (buffer.length < desired) {
                buffer = Arrays.copyOf(buffer, Math.min(2 * desired, MAX_CHUNK_SIZE + 1));
            }
            filled += content.readNBytes(buffer, filled, desired - filled);
            int to = Math.min(filled, from + READ_SIZE);
            int end = findBoundary(buffer, from, to).orElse(to == filled || to == MAX_CHUNK_SIZE ? to : 0);
            if (end == 0) {
                from = to;
                continue;
            }
            chunks.accept(Arrays.copyOf(buffer, end), first && end == filled);
            first = false;
            filled -= end;
            System.arraycopy(buffer, end, buffer, 0, filled);
            from = MIN_CHUNK_SIZE;
        }
    }

    /** Searches one step of a chunk for its end. Changing the result would defeat deduplication against older runs. */
    private OptionalInt findBoundary(byte[] chunk, int from, int to) {
        long hash = 0;
        for (int at = Math.max(MIN_CHUNK_SIZE, from - Long.SIZE); at < from; at++) {
            hash = (hash << 1) + gearTable[chunk[at] & 0xff];
        }
        long mask = from < AVERAGE_CHUNK_SIZE ? STRICT_MASK : LOOSE_MASK;
        for (int at = from; at < to; at++) {
            hash = (hash << 1) + gearTable[chunk[at] & 0xff];
            if ((hash & mask) == 0) {
                return OptionalInt.of(at + 1);
            }
        }
        return OptionalInt.empty();
    }
}
