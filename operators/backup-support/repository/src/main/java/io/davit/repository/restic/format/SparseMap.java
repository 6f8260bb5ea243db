package io.davit.repository.restic.format;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.davit.repository.chunk.ContentHash;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The data regions of a file, for version 1.0 of GNU tar's sparse format. Chunks of zeros become holes. */
final class SparseMap {

    /** restic splits a run of zeros into chunks of its minimum size. */
    private static final ContentHash ZERO_CHUNK_HASH = ContentHash.of(new byte[512 << 10]);

    /** The end of each hole by its start. Both are multiples of tar's block size. */
    private final NavigableMap<Long, Long> holeEndsByStart = new TreeMap<>();

    private long size;
    private long zeroRunStart;

    static boolean isZeroChunk(Blob chunk) {
        return chunk.id().equals(ZERO_CHUNK_HASH);
    }

    void add(Blob chunk, boolean allowHole) {
        size += chunk.size();
        if (allowHole && isZeroChunk(chunk)) {
            holeEndsByStart.put(
                    zeroRunStart + TarHeader.paddingLength(zeroRunStart), size - size % TarHeader.BLOCK_SIZE);
        } else {
            zeroRunStart = size;
        }
    }

    long size() {
        return size;
    }

    long dataSize() {
        return size
                - holeEndsByStart.entrySet().stream()
                        .mapToLong(hole -> hole.getValue() - hole.getKey())
                        .sum();
    }

    /** Returns how many bytes of a chunk are outside the holes. */
    int dataSize(long from, int length) {
        Map.Entry<Long, Long> hole = holeEndsByStart.lowerEntry(from + length);
        return hole == null
                ? length
                : length - (int) Math.max(0, Math.min(hole.getValue(), from + length) - Math.max(hole.getKey(), from));
    }

    /** Returns the blocks that precede the data; none if there are no holes. */
    byte[] encode() {
        if (holeEndsByStart.isEmpty()) {
            return new byte[0];
        }
        StringBuilder map =
                new StringBuilder().append(holeEndsByStart.size() + 1).append('\n');
        long from = 0;
        for (Map.Entry<Long, Long> hole : holeEndsByStart.entrySet()) {
            map.append(from).append('\n').append(hole.getKey() - from).append('\n');
            from = hole.getValue();
        }
        map.append(from).append('\n').append(size - from).append('\n');
        return Arrays.copyOf(map.toString().getBytes(US_ASCII), map.length() + TarHeader.paddingLength(map.length()));
    }
}
