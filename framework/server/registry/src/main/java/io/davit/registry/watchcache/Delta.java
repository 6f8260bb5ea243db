package io.davit.registry.watchcache;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Describes a byte array by what it shares with another. Unlike decompression, restoring it takes only a few copies.
 *
 * <p>A delta is the target's length, followed by pairs of a literal (length and bytes) and a range of the base (offset
 * and length).
 */
final class Delta {

    /** The base is indexed in blocks of this size. A shorter match would not pay for its pair. */
    private static final int BLOCK_BYTES = 2 * Long.BYTES;

    private Delta() {}

    static byte[] encode(byte[] base, byte[] target) {
        int[] blocks = new int[Math.max(1, 2 * (base.length / BLOCK_BYTES))];
        ByteBuffer baseBuffer = ByteBuffer.wrap(base);
        // Backwards, so that the first of several equal blocks wins, whose match is the longest.
        for (int at = (base.length / BLOCK_BYTES - 1) * BLOCK_BYTES; at >= 0; at -= BLOCK_BYTES) {
            blocks[slotOf(baseBuffer, at, blocks.length)] = at;
        }
        ByteArrayOutputStream delta = new ByteArrayOutputStream();
        writeInt(delta, target.length);
        ByteBuffer targetBuffer = ByteBuffer.wrap(target);
        int done = 0;
        int at = 0;
        while (at + BLOCK_BYTES <= target.length) {
            int from = blocks[slotOf(targetBuffer, at, blocks.length)];
            int mismatch = Arrays.mismatch(base, from, base.length, target, at, target.length);
            int length = mismatch < 0 ? target.length - at : mismatch;
            if (length < BLOCK_BYTES) {
                at++;
                continue;
            }
            while (at > done && from > 0 && base[from - 1] == target[at - 1]) {
                at--;
                from--;
                length++;
            }
            writePair(delta, target, done, at, from, length);
            at += length;
            done = at;
        }
        if (done < target.length) {
            writePair(delta, target, done, target.length, 0, 0);
        }
        return delta.toByteArray();
    }

    static byte[] apply(byte[] base, byte[] delta) {
        ByteBuffer in = ByteBuffer.wrap(delta);
        byte[] target = new byte[in.getInt()];
        int at = 0;
        while (in.hasRemaining()) {
            int literal = in.getInt();
            in.get(target, at, literal);
            int from = in.getInt();
            int length = in.getInt();
            System.arraycopy(base, from, target, at + literal, length);
            at += literal + length;
        }
        return target;
    }

    private static int slotOf(ByteBuffer bytes, int at, int slots) {
        long hash = (bytes.getLong(at) * 31 + bytes.getLong(at + Long.BYTES)) * 0x9E3779B97F4A7C15L;
        return (int) (((hash >>> Integer.SIZE) * slots) >>> Integer.SIZE);
    }

    private static void writePair(
            ByteArrayOutputStream delta, byte[] target, int literalStart, int literalEnd, int from, int length) {
        writeInt(delta, literalEnd - literalStart);
        delta.write(target, literalStart, literalEnd - literalStart);
        writeInt(delta, from);
        writeInt(delta, length);
    }

    private static void writeInt(ByteArrayOutputStream delta, int value) {
        delta.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
    }
}
