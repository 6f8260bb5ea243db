package io.davit.etcdfile;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A bbolt page: a header, a table of elements, and the keys and values that they point to.
 *
 * @param start the offset of the page in the file
 * @param end the end offset, including overflow pages
 * @param elements the element table, with 16 bytes per element
 */
record BoltPage(long start, long end, int flags, int count, ByteBuffer elements) {

    static final int HEADER = 16;
    static final int BRANCH = 0x01;
    static final int LEAF = 0x02;
    static final int META = 0x04;
    static final int FREELIST = 0x10;

    /** The size of an element in the table. */
    static final int ELEMENT = 16;

    /** The flag of elements that are nested buckets. */
    static final int BUCKET = 0x01;

    /** bbolt's maximum key size. */
    private static final int LARGEST_KEY = 32768;

    private static final int LARGEST_VALUE = Integer.MAX_VALUE - 2;

    /** Reads a branch or leaf page. */
    static BoltPage read(SnapshotFile file, long start, long end) {
        if (end - start < HEADER) {
            throw file.damaged(start, "too few bytes for a page header");
        }
        int flags = file.u16(start + 8);
        int count = file.u16(start + 10);
        if (flags != BRANCH && flags != LEAF) {
            throw file.damaged(start, "expected a branch or leaf page");
        }
        if (flags == BRANCH && count == 0) {
            throw file.damaged(start, "this branch page is empty");
        }
        if (start + HEADER + (long) count * ELEMENT > end) {
            throw file.damaged(start, "its " + count + " keys do not fit into this page");
        }
        byte[] elements = file.bytes(start + HEADER, count * ELEMENT);
        return new BoltPage(start, end, flags, count, ByteBuffer.wrap(elements).order(ByteOrder.LITTLE_ENDIAN));
    }

    boolean isLeaf() {
        return flags == LEAF;
    }

    /** Returns the ID of a branch element's child page. */
    long child(int element) {
        return elements.getLong(element * ELEMENT + 8);
    }

    boolean isBucket(int element) {
        return (elements.getInt(element * ELEMENT) & BUCKET) != 0;
    }

    long keyAt(int element) {
        int field = isLeaf() ? 4 : 0;
        return start + HEADER + (long) element * ELEMENT + unsigned(element * ELEMENT + field);
    }

    long keySize(int element) {
        return unsigned(element * ELEMENT + (isLeaf() ? 8 : 4));
    }

    long valueSize(int element) {
        return isLeaf() ? unsigned(element * ELEMENT + 12) : 0;
    }

    /** Returns whether the element's key and value lie between the element table and the end of the page. */
    boolean holds(int element) {
        return keySize(element) <= LARGEST_KEY
                && valueSize(element) <= LARGEST_VALUE
                && keyAt(element) >= start + HEADER + (long) count * ELEMENT
                && keyAt(element) + keySize(element) + valueSize(element) <= end;
    }

    private long unsigned(int at) {
        return elements.getInt(at) & 0xffffffffL;
    }
}
