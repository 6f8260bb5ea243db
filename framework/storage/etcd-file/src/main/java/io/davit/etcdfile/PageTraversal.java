package io.davit.etcdfile;

import io.davit.etcdfile.Finding.Kind;
import java.util.BitSet;
import java.util.Optional;

/** One traversal of a snapshot's pages, in which no page may be visited twice. */
final class PageTraversal {

    private final SnapshotFile file;
    private final BoltMeta meta;
    private final BitSet visitedPages = new BitSet();

    PageTraversal(SnapshotFile file) {
        this.file = file;
        this.meta = BoltMeta.readNewest(file);
    }

    SnapshotFile file() {
        return file;
    }

    BoltMeta meta() {
        return meta;
    }

    /** Returns the IDs of the visited pages. */
    BitSet visitedPages() {
        return visitedPages;
    }

    /** Returns the bucket with this name, if it exists. */
    Optional<BucketCursor> findBucket(String name) {
        BucketCursor buckets = openRootBucket();
        while (buckets.next()) {
            if (buckets.isBucket() && buckets.keyAsString().equals(name)) {
                return Optional.of(buckets.openNestedBucket());
            }
        }
        return Optional.empty();
    }

    /** Returns a cursor over all top-level buckets. */
    BucketCursor openRootBucket() {
        return new BucketCursor(this, readPage(meta.rootPage(), 0));
    }

    /**
     * @param referringOffset the referring page, for error messages
     */
    BoltPage readPage(long id, long referringOffset) {
        long start = markVisited(id, referringOffset);
        return BoltPage.read(file, start, start + (file.readU32(start + 12) + 1) * meta.pageSize());
    }

    /** Marks a page and its overflow pages as visited, and returns its file offset. */
    long markVisited(long id, long referringOffset) {
        if (id < 2 || id >= meta.pageCount()) {
            throw file.corruptionError(referringOffset, "reference to invalid page " + id);
        }
        requireNotTruncated(id);
        long start = id * meta.pageSize();
        long overflow = file.readU32(start + 12);
        if (file.readS64(start) != id) {
            throw file.corruptionError(start, "expected page " + id);
        }
        if (overflow >= meta.pageCount() - id) {
            throw file.corruptionError(start, "page " + id + " extends beyond the end of the database");
        }
        requireNotTruncated(id + overflow);
        int first = (int) id;
        int end = (int) (id + overflow + 1);
        int duplicate = visitedPages.nextSetBit(first);
        if (duplicate >= 0 && duplicate < end) {
            throw file.corruptionError(start, "page " + duplicate + " is used twice");
        }
        visitedPages.set(first, end);
        return start;
    }

    /**
     * @param lastPageId the ID of the last page that the file must contain
     */
    void requireNotTruncated(long lastPageId) {
        if (lastPageId >= file.databaseSize() / meta.pageSize()) {
            throw file.invalidFileError(
                    Kind.CUT_OFF,
                    "is truncated: only " + file.databaseSize() + " of " + meta.pageCount() * meta.pageSize()
                            + " bytes of the database are present");
        }
    }
}
