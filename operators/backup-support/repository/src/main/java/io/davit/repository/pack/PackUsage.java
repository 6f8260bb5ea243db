package io.davit.repository.pack;

/**
 * The size of a pack, and how much of it one run uses.
 *
 * @param storedBytes the size of the pack file, in bytes
 * @param uncompressedSize the uncompressed size of its content
 * @param usedBytes the part of {@code uncompressedSize} that the run references
 */
public record PackUsage(long storedBytes, long uncompressedSize, long usedBytes) {

    /** Whether to keep referencing the pack. Otherwise a run rewrites its chunks, so that the pack expires with older runs. */
    public boolean isWorthReusing() {
        return usedBytes * 4 >= uncompressedSize;
    }
}
