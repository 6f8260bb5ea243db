package io.davit.repository.pack;

/**
 * Where a chunk is. Small ones share a block, which is compressed and encrypted as a whole.
 *
 * @param offset of the block in the pack
 * @param length of the block in the pack
 * @param position of the chunk in the block's plain content
 * @param size of the chunk
 */
public record Location(PackId pack, int offset, int length, int position, int size) {

    public boolean sharesBlock(Location other) {
        return offset == other.offset && pack.equals(other.pack);
    }
}
