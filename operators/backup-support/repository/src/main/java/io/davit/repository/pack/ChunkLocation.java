package io.davit.repository.pack;

/**
 * The location of a chunk. Small chunks share a block, which is compressed and encrypted as a unit.
 *
 * @param offset the block's offset in the pack
 * @param length the block's length in the pack
 * @param position the chunk's offset in the block's plaintext
 * @param size the chunk's size
 */
public record ChunkLocation(PackId pack, int offset, int length, int position, int size) {

    /** Identifies a block. */
    public record Block(PackId pack, int offset) {}

    public Block block() {
        return new Block(pack, offset);
    }

    public boolean sharesBlock(ChunkLocation other) {
        return offset == other.offset && pack.equals(other.pack);
    }
}
