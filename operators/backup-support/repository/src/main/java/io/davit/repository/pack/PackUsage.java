package io.davit.repository.pack;

/**
 * The size of a pack, and how much of it one run uses.
 *
 * @param stored the size of the pack file, in bytes
 * @param uncompressedSize the uncompressed size of its content
 * @param used the part of {@code uncompressedSize} that the run references
 */
public record PackUsage(long stored, long uncompressedSize, long used) {

    /** Whether to keep referencing the pack. Otherwise a run rewrites its chunks, so that the pack expires with older runs. */
    public boolean isWorthReusing() {
        return used * 4 >= uncompressedSize;
    }
}
