package io.davit.repository.chunk;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Finds where the files of a tar archive start, so that each can be deduplicated by itself.
 *
 * <p>Headers are recognized by their magic value alone. A missed or false one affects only deduplication.
 *
 * <p>A chunk holds over a hundred small files, so changing a few files changes most chunks. Only a new chunk is split
 * again at these boundaries, because smaller chunks for all data would multiply the size of the index.
 *
 * @see <a href="https://pubs.opengroup.org/onlinepubs/9799919799/utilities/pax.html">The ustar and pax formats</a>
 */
public final class TarMembers {

    private static final int BLOCK_SIZE = 512;
    private static final int TYPE_OFFSET = 156;
    private static final int MAGIC_OFFSET = 257;
    private static final byte[] MAGIC = "ustar".getBytes(StandardCharsets.US_ASCII);

    /** The types of headers that belong to the next one: pax attributes, and GNU's long names and link targets. */
    private static final String EXTENDED_HEADER_TYPES = "xLK";

    private TarMembers() {}

    /**
     * Returns the positions in a chunk, other than 0, at which a file starts.
     *
     * @param offset the chunk's offset in its stream
     */
    public static int[] findStartOffsets(byte[] chunk, long offset) {
        IntStream.Builder starts = IntStream.builder();
        boolean extended = false;
        for (int at = Math.floorMod(-offset, BLOCK_SIZE); at + BLOCK_SIZE <= chunk.length; at += BLOCK_SIZE) {
            if (Arrays.equals(chunk, at + MAGIC_OFFSET, at + MAGIC_OFFSET + MAGIC.length, MAGIC, 0, MAGIC.length)) {
                if (at > 0 && !extended) {
                    starts.add(at);
                }
                extended = EXTENDED_HEADER_TYPES.indexOf(chunk[at + TYPE_OFFSET]) >= 0;
            }
        }
        return starts.build().toArray();
    }
}
