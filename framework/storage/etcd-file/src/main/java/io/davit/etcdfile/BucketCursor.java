package io.davit.etcdfile;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Iterates over the keys of a bbolt bucket in order. It checks exactly the invariants that etcd needs to find them, so
 * it fails only on real corruption.
 */
final class BucketCursor {

    private final PageTraversal pageTraversal;
    private final SnapshotFile file;
    private final Deque<Frame> stack = new ArrayDeque<>();

    /** The lower bound for the next key: the previous key, or the key in the parent branch. */
    private byte[] lowerBound = {};

    private boolean lowerBoundInclusive = true;
    private BoltPage page;
    private int elementIndex = -1;

    BucketCursor(PageTraversal pageTraversal, BoltPage root) {
        this.pageTraversal = pageTraversal;
        this.file = pageTraversal.file();
        this.page = root;
    }

    /** Advances to the next key; returns false at the end. */
    boolean next() {
        while (true) {
            elementIndex++;
            if (elementIndex < page.elementCount()) {
                if (!page.isInBounds(elementIndex)) {
                    throw file.corruptionError(page.startOffset(), "key " + elementIndex + " extends beyond its page");
                }
                checkKeyOrderAndAdvance(file.readBytes(page.keyOffset(elementIndex), keySize()));
                if (page.isLeaf()) {
                    return true;
                }
                lowerBoundInclusive = true;
                stack.push(new Frame(page, elementIndex));
                page = pageTraversal.readPage(page.childPageId(elementIndex), page.startOffset());
                elementIndex = -1;
            } else if (stack.isEmpty()) {
                return false;
            } else {
                Frame up = stack.pop();
                page = up.page;
                elementIndex = up.elementIndex;
            }
        }
    }

    /** Advances to the next key of a bucket that must not contain nested buckets; returns false at the end. */
    boolean nextValue() {
        boolean found = next();
        if (found && isBucket()) {
            throw file.corruptionError(valueOffset(), "unexpected nested bucket");
        }
        return found;
    }

    /** Moves to the last key; returns false if the bucket is empty. */
    boolean seekToLast() {
        while (true) {
            elementIndex = page.elementCount() - 1;
            if (elementIndex < 0) {
                return false;
            }
            if (!page.isInBounds(elementIndex)) {
                throw file.corruptionError(page.startOffset(), "key " + elementIndex + " extends beyond its page");
            }
            if (page.isLeaf()) {
                lowerBound = file.readBytes(page.keyOffset(elementIndex), keySize());
                return true;
            }
            page = pageTraversal.readPage(page.childPageId(elementIndex), page.startOffset());
        }
    }

    byte[] key() {
        return lowerBound;
    }

    String keyAsString() {
        return new String(lowerBound, StandardCharsets.UTF_8);
    }

    long valueOffset() {
        return page.keyOffset(elementIndex) + page.keySize(elementIndex);
    }

    long valueSize() {
        return page.valueSize(elementIndex);
    }

    boolean isBucket() {
        return page.isBucket(elementIndex);
    }

    /**
     * Returns a cursor for the nested bucket at the current key. Small buckets are inline; larger ones have their own
     * pages.
     */
    BucketCursor openNestedBucket() {
        long at = valueOffset();
        if (valueSize() < BoltPage.HEADER_SIZE) {
            throw file.corruptionError(at, "expected a bucket");
        }
        long root = file.readS64(at);
        return new BucketCursor(
                pageTraversal,
                root == 0
                        ? BoltPage.read(file, at + BoltPage.HEADER_SIZE, at + valueSize())
                        : pageTraversal.readPage(root, page.startOffset()));
    }

    private int keySize() {
        return (int) page.keySize(elementIndex);
    }

    private void checkKeyOrderAndAdvance(byte[] key) {
        int order = Arrays.compareUnsigned(lowerBound, key);
        if (order > 0 || (order == 0 && !lowerBoundInclusive)) {
            throw file.corruptionError(page.startOffset(), "the keys of this page are out of order");
        }
        lowerBound = key;
        lowerBoundInclusive = false;
    }

    private record Frame(BoltPage page, int elementIndex) {}
}
