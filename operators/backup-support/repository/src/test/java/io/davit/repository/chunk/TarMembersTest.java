package io.davit.repository.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class TarMembersTest {

    /** Returns a block of 512 bytes per character: a header of that type, or data for a dot. */
    private static byte[] archive(String blocks) {
        byte[] archive = new byte[blocks.length() * 512];
        for (int block = 0; block < blocks.length(); block++) {
            if (blocks.charAt(block) != '.') {
                archive[block * 512 + 156] = (byte) blocks.charAt(block);
                System.arraycopy("ustar".getBytes(StandardCharsets.US_ASCII), 0, archive, block * 512 + 257, 5);
            }
        }
        return archive;
    }

    @Test
    void startsMemberAtFirstExtendedHeader() {
        assertThat(TarMembers.findStartOffsets(archive("5x.0..K.L.20."), 0)).containsExactly(512, 6 * 512, 11 * 512);
    }

    @Test
    void findsOffsetsInChunkNotAlignedToBlocks() {
        byte[] chunk = Arrays.copyOfRange(archive("0.0.0"), 100, 4 * 512 + 260);

        assertThat(TarMembers.findStartOffsets(chunk, (1L << 40) + 100)).containsExactly(2 * 512 - 100);
    }
}
