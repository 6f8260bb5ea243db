package io.davit.repository.restic.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;

/**
 * The pax header of a file. Commons Compress cannot write sparse files, binary attributes or names that are not UTF-8.
 *
 * @see <a href="https://www.gnu.org/software/tar/manual/html_node/Standard.html">Basic Tar Format</a>
 */
final class TarHeader {

    static final int BLOCK_SIZE = 512;

    private static final int NAME_LENGTH = 100;
    private static final int CHECKSUM_OFFSET = 148;

    private final FileNode node;
    private final String name;
    private final StringBuilder paxRecords = new StringBuilder();

    TarHeader(FileNode node) {
        this.node = node;
        this.name = "./" + node.rawPath + (node.isDirectory() && !node.rawPath.isEmpty() ? "/" : "");
    }

    /** Declares that the content starts with a map of its data regions. */
    void markSparse(long size) {
        addRecord("GNU.sparse.major", "1");
        addRecord("GNU.sparse.minor", "0");
        addRecord("GNU.sparse.name", name);
        addRecord("GNU.sparse.realsize", Long.toString(size));
    }

    byte[] encode(char type, String link, long size) {
        Instant time = node.modificationTime();
        addRecord("path", name);
        addRecord(
                "mtime",
                BigDecimal.valueOf(time.getNano(), 9)
                        .add(BigDecimal.valueOf(time.getEpochSecond()))
                        .toPlainString());
        if (!link.isEmpty()) {
            addRecord("linkpath", link);
        }
        node.attributes.forEach((key, value) ->
                addRecord("SCHILY.xattr." + key.replace("%", "%25").replace("=", "%3D"), value));
        int end = BLOCK_SIZE + paxRecords.length() + paddingLength(paxRecords.length());
        return ByteBuffer.allocate(end + BLOCK_SIZE)
                .put(encodeBlock("PaxHeader", 'x', "", paxRecords.length(), 0))
                .put(paxRecords.toString().getBytes(ISO_8859_1))
                .put(end, encodeBlock(name, type, link, size, Math.max(0, time.getEpochSecond())))
                .array();
    }

    static int paddingLength(long size) {
        return Math.floorMod(-size, BLOCK_SIZE);
    }

    /** A record starts with its own length, including the digits of that number. */
    private void addRecord(String key, String value) {
        String rest = " " + key + "=" + value + "\n";
        int estimate = rest.length() + Integer.toString(rest.length()).length();
        paxRecords.append(rest.length() + Integer.toString(estimate).length()).append(rest);
    }

    private byte[] encodeBlock(String path, char type, String link, long size, long seconds) {
        long major = ((node.device >>> 8) & 0xfff) | ((node.device >>> 32) & 0xfffff000L);
        long minor = (node.device & 0xff) | ((node.device >>> 12) & 0xffffff00L);
        ByteBuffer block = ByteBuffer.allocate(BLOCK_SIZE)
                .put(encodeText(path, NAME_LENGTH))
                .put(encodeNumber(node.mode(), 8))
                .put(encodeNumber(node.uid(), 8))
                .put(encodeNumber(node.gid(), 8))
                .put(encodeNumber(size, 12))
                .put(encodeNumber(seconds, 12))
                .put(encodeText(" ".repeat(8), 8))
                .put((byte) type)
                .put(encodeText(link, NAME_LENGTH))
                .put(encodeText("ustar", 6))
                .put(encodeText("00", 2))
                .put(new byte[64])
                .put(encodeNumber(major, 8))
                .put(encodeNumber(minor, 8));
        int checksum = 0;
        for (byte each : block.array()) {
            checksum += each & 0xff;
        }
        return block.put(CHECKSUM_OFFSET, encodeNumber(checksum, 7)).array();
    }

    private static byte[] encodeText(String raw, int length) {
        return Arrays.copyOf(raw.getBytes(ISO_8859_1), length);
    }

    /** Uses octal digits if they fit, and otherwise base 256. */
    private static byte[] encodeNumber(long value, int length) {
        String octal = Long.toOctalString(value);
        if (octal.length() < length) {
            return encodeText("0".repeat(length - 1 - octal.length()) + octal, length);
        }
        return ByteBuffer.allocate(length)
                .putLong(length - Long.BYTES, value)
                .put(0, (byte) 0x80)
                .array();
    }
}
