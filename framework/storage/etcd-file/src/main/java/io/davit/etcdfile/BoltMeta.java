package io.davit.etcdfile;

import io.davit.etcdfile.Finding.Kind;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A bbolt meta page. The first two pages each hold one, so that the database survives the corruption of either.
 *
 * @param rootPage the root page of the bucket that lists all buckets
 * @param freelistPage the freelist page; {@link #NO_FREELIST} if there is none, which is usual for etcd
 * @param pageCount the number of pages
 * @param transactionId the transaction ID; the meta page with the higher ID is newer
 * @param valid whether the checksum matches
 */
record BoltMeta(int pageSize, long rootPage, long freelistPage, long pageCount, long transactionId, boolean valid) {

    static final long NO_FREELIST = -1;

    private static final int MAGIC = 0xED0CDAED;
    private static final int FORMAT_VERSION = 2;
    private static final int META_SIZE_BYTES = 64;

    /** The offset of the checksum, which comes last and covers all preceding bytes. */
    private static final int CHECKSUM_OFFSET = META_SIZE_BYTES - Long.BYTES;

    private static final int MIN_PAGE_BYTES = 1024;
    private static final int MAX_PAGE_BYTES = 64 * 1024;

    /** Returns the valid meta page with the highest transaction ID. */
    static BoltMeta readNewest(SnapshotFile file) {
        BoltMeta newest = null;
        for (BoltMeta meta : readAll(file)) {
            if (meta.valid && (newest == null || meta.transactionId > newest.transactionId)) {
                newest = meta;
            }
        }
        if (newest == null) {
            throw file.invalidFileError(
                    Kind.NOT_A_SNAPSHOT,
                    file.databaseSize() == 0
                            ? "is not an etcd snapshot: it is empty"
                            : "is not an etcd snapshot, or its first two pages are damaged");
        }
        return newest;
    }

    /** Returns the problem with one meta page, if only the other one is readable. */
    static Optional<Finding> findCorruption(SnapshotFile file, BoltMeta newest) {
        for (long at : new long[] {0, newest.pageSize}) {
            Optional<BoltMeta> meta = readAt(file, at);
            if (meta.isEmpty() || !meta.get().valid) {
                return Optional.of(
                        file.corruptionError(at, "this meta page has an invalid checksum; the other meta page is valid")
                                .finding());
            }
        }
        return Optional.empty();
    }

    private static List<BoltMeta> readAll(SnapshotFile file) {
        List<BoltMeta> all = new ArrayList<>();
        readAt(file, 0).ifPresent(all::add);
        for (int size = MIN_PAGE_BYTES; size <= MAX_PAGE_BYTES; size *= 2) {
            int expected = size;
            readAt(file, size).filter(meta -> meta.pageSize == expected).ifPresent(all::add);
        }
        return all;
    }

    private static Optional<BoltMeta> readAt(SnapshotFile file, long page) {
        long at = page + BoltPage.HEADER_SIZE;
        if (file.databaseSize() < at + META_SIZE_BYTES
                || (int) file.readU32(at) != MAGIC
                || file.readU32(at + 4) != FORMAT_VERSION) {
            return Optional.empty();
        }
        long pageSize = file.readU32(at + 8);
        long pages = file.readS64(at + 40);
        boolean sane = pageSize >= MIN_PAGE_BYTES
                && pageSize <= MAX_PAGE_BYTES
                && Long.bitCount(pageSize) == 1
                && pages > 0
                && pages <= Integer.MAX_VALUE;
        return Optional.of(new BoltMeta(
                (int) pageSize,
                file.readS64(at + 16),
                file.readS64(at + 32),
                pages,
                file.readS64(at + 48),
                sane && file.readS64(at + CHECKSUM_OFFSET) == fnvHash(file.readBytes(at, CHECKSUM_OFFSET))));
    }

    /** Returns the encoded form, which follows the page header. */
    byte[] toBytes() {
        ByteBuffer bytes = ByteBuffer.allocate(META_SIZE_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(MAGIC)
                .putInt(FORMAT_VERSION)
                .putInt(pageSize)
                .putInt(0)
                .putLong(rootPage)
                .putLong(0)
                .putLong(freelistPage)
                .putLong(pageCount)
                .putLong(transactionId);
        return bytes.putLong(fnvHash(Arrays.copyOf(bytes.array(), CHECKSUM_OFFSET)))
                .array();
    }

    /** FNV-1a with 64 bits. */
    private static long fnvHash(byte[] bytes) {
        long hash = 0xcbf29ce484222325L;
        for (byte b : bytes) {
            hash = (hash ^ (b & 0xff)) * 0x100000001b3L;
        }
        return hash;
    }
}
