package io.davit.repository.pack;

/**
 * The size of a pack, and how much of it one run uses.
 *
 * @param stored the size of the pack file, in bytes
 * @param plain the uncompressed size of its content
 * @param used the part of {@code plain} that the run references
 */
public record PackUsage(long stored, long plain, long used) {

    /** Whether to keep referencing the pack. Otherwise a run rewrites its chunks, so that the pack expires with older runs. */
    public boolean isWellUsed() {
        return used * 4 >= plain;
    }
}
