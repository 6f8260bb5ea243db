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

    private final PageTraversal pages;
    private final SnapshotFile file;
    private final Deque<Frame> stack = new ArrayDeque<>();

    /** The lower bound for the next key: the previous key, or the key in the parent branch. */
    private byte[] lowerBound = {};

    private boolean lowerBoundInclusive = true;
    private BoltPage page;
    private int element = -1;

    BucketCursor(PageTraversal pages, BoltPage root) {
        this.pages = pages;
        this.file = pages.file();
        this.page = root;
    }

    /** Advances to the next key; returns false at the end. */
    boolean next() {
        while (true) {
            element++;
            if (element < page.elementCount()) {
                if (!page.isInBounds(element)) {
                    throw file.corruptionError(page.start(), "key " + element + " extends beyond its page");
                }
                advance(file.readBytes(page.keyOffset(element), keySize()));
                if (page.isLeaf()) {
                    return true;
                }
                lowerBoundInclusive = true;
                stack.push(new Frame(page, element));
                page = pages.page(page.childPageId(element), page.start());
                element = -1;
            } else if (stack.isEmpty()) {
                return false;
            } else {
                Frame up = stack.pop();
                page = up.page;
                element = up.element;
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
            element = page.elementCount() - 1;
            if (element < 0) {
                return false;
            }
            if (!page.isInBounds(element)) {
                throw file.corruptionError(page.start(), "key " + element + " extends beyond its page");
            }
            if (page.isLeaf()) {
                lowerBound = file.readBytes(page.keyOffset(element), keySize());
                return true;
            }
            page = pages.page(page.childPageId(element), page.start());
        }
    }

    byte[] key() {
        return lowerBound;
    }

    String keyText() {
        return new String(lowerBound, StandardCharsets.UTF_8);
    }

    long valueOffset() {
        return page.keyOffset(element) + page.keySize(element);
    }

    long valueSize() {
        return page.valueSize(element);
    }

    boolean isBucket() {
        return page.isBucket(element);
    }

    /**
     * Returns a cursor for the nested bucket at the current key. Small buckets are inline; larger ones have their own
     * pages.
     */
    BucketCursor bucket() {
        long at = valueOffset();
        if (valueSize() < BoltPage.HEADER_SIZE) {
            throw file.corruptionError(at, "expected a bucket");
        }
        long root = file.readS64(at);
        return new BucketCursor(
                pages,
                root == 0
                        ? BoltPage.read(file, at + BoltPage.HEADER_SIZE, at + valueSize())
                        : pages.page(root, page.start()));
    }

    private int keySize() {
        return (int) page.keySize(element);
    }

    private void advance(byte[] key) {
        int order = Arrays.compareUnsigned(lowerBound, key);
        if (order > 0 || (order == 0 && !lowerBoundInclusive)) {
            throw file.corruptionError(page.start(), "the keys of this page are out of order");
        }
        lowerBound = key;
        lowerBoundInclusive = false;
    }

    private record Frame(BoltPage page, int element) {}
}
