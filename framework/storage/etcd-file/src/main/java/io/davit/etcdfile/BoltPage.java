package io.davit.etcdfile;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A bbolt page: a header, a table of elements, and the keys and values that they point to.
 *
 * @param startOffset the offset of the page in the file
 * @param endOffset the end offset, including overflow pages
 * @param elements the element table, with 16 bytes per element
 */
record BoltPage(long startOffset, long endOffset, int flags, int elementCount, ByteBuffer elements) {

    static final int HEADER_SIZE = 16;
    static final int BRANCH_PAGE_FLAG = 0x01;
    static final int LEAF_PAGE_FLAG = 0x02;
    static final int META_PAGE_FLAG = 0x04;
    static final int FREELIST_PAGE_FLAG = 0x10;

    /** The size of an element in the table. */
    static final int ELEMENT_SIZE = 16;

    /** The flag of elements that are nested buckets. */
    static final int BUCKET_FLAG = 0x01;

    /** bbolt's maximum key size. */
    private static final int MAX_KEY_SIZE = 32768;

    private static final int MAX_VALUE_SIZE = Integer.MAX_VALUE - 2;

    /** Reads a branch or leaf page. */
    static BoltPage read(SnapshotFile file, long start, long end) {
        if (end - start < HEADER_SIZE) {
            throw file.corruptionError(start, "too few bytes for a page header");
        }
        int flags = file.readU16(start + 8);
        int count = file.readU16(start + 10);
        if (flags != BRANCH_PAGE_FLAG && flags != LEAF_PAGE_FLAG) {
            throw file.corruptionError(start, "expected a branch or leaf page");
        }
        if (flags == BRANCH_PAGE_FLAG && count == 0) {
            throw file.corruptionError(start, "this branch page is empty");
        }
        if (start + HEADER_SIZE + (long) count * ELEMENT_SIZE > end) {
            throw file.corruptionError(start, "its " + count + " keys do not fit into this page");
        }
        byte[] elements = file.readBytes(start + HEADER_SIZE, count * ELEMENT_SIZE);
        return new BoltPage(start, end, flags, count, ByteBuffer.wrap(elements).order(ByteOrder.LITTLE_ENDIAN));
    }

    boolean isLeaf() {
        return flags == LEAF_PAGE_FLAG;
    }

    /** Returns the ID of a branch element's child page. */
    long childPageId(int element) {
        return elements.getLong(element * ELEMENT_SIZE + 8);
    }

    boolean isBucket(int element) {
        return (elements.getInt(element * ELEMENT_SIZE) & BUCKET_FLAG) != 0;
    }

    long keyOffset(int element) {
        int field = isLeaf() ? 4 : 0;
        return startOffset + HEADER_SIZE + (long) element * ELEMENT_SIZE + readUnsigned(element * ELEMENT_SIZE + field);
    }

    long keySize(int element) {
        return readUnsigned(element * ELEMENT_SIZE + (isLeaf() ? 8 : 4));
    }

    long valueSize(int element) {
        return isLeaf() ? readUnsigned(element * ELEMENT_SIZE + 12) : 0;
    }

    /** Returns whether the element's key and value lie between the element table and the end of the page. */
    boolean isInBounds(int element) {
        return keySize(element) <= MAX_KEY_SIZE
                && valueSize(element) <= MAX_VALUE_SIZE
                && keyOffset(element) >= startOffset + HEADER_SIZE + (long) elementCount * ELEMENT_SIZE
                && keyOffset(element) + keySize(element) + valueSize(element) <= endOffset;
    }

    private long readUnsigned(int at) {
        return elements.getInt(at) & 0xffffffffL;
    }
}
