package io.davit.etcdfile;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes a bbolt database from sorted entries in a single pass. The result has no free pages, like a defragmented
 * database.
 *
 * <p>The file consists of two meta pages, an empty freelist, and the B+ trees of all buckets, written bottom-up.
 * Numbers are little-endian.
 *
 * @see <a href="https://github.com/etcd-io/bbolt/blob/main/internal/common/page.go">bbolt's pages</a>
 */
public final class BoltWriter implements Closeable {

    private static final int PAGE_SIZE = 4096;
    private static final long FREELIST_PAGE_ID = 2;

    /**
     * A page takes overflow pages until at most one in this many of its bytes is unused. Otherwise values of just over
     * half a page, or just over a page, would take twice their size, which is more than in etcd's own file.
     */
    private static final int BYTES_PER_UNUSED_BYTE = 32;

    private final FileChannel file;
    private final Map<String, Long> rootPageIdByBucket = new TreeMap<>();
    private long nextPageId = FREELIST_PAGE_ID + 1;

    /**
     * @param path the file to create, which must not exist
     */
    public BoltWriter(Path path) throws IOException {
        this.file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** A key with its value in a leaf page, or with its child page ID in a branch page. */
    private record Element(byte[] key, byte[] value, long childPageId, int flags) {
        int size() {
            return BoltPage.ELEMENT_SIZE + key.length + value.length;
        }
    }

    /** Accepts the entries of one bucket, in key order. */
    public final class Bucket implements Closeable {

        private final String name;
        private final TreeLevel leaves = new TreeLevel(BoltPage.LEAF_PAGE_FLAG);

        private Bucket(String name) {
            this.name = name;
        }

        public void put(byte[] key, byte[] value) throws IOException {
            leaves.add(new Element(key, value, 0, 0));
        }

        @Override
        public void close() throws IOException {
            rootPageIdByBucket.put(name, leaves.finish());
        }
    }

    /** Starts a bucket. The previous one must be closed. */
    public Bucket startBucket(String name) {
        return new Bucket(name);
    }

    /** One level of a B+ tree. Only its last page is held in memory. */
    private final class TreeLevel {

        private final int pageType;
        private final List<Element> pendingElements = new ArrayList<>();
        private @Nullable TreeLevel parentLevel;
        private int pageSizeBytes = BoltPage.HEADER_SIZE;

        TreeLevel(int pageType) {
            this.pageType = pageType;
        }

        void add(Element element) throws IOException {
            int unusedBytes = Math.floorMod(-pageSizeBytes, PAGE_SIZE);
            if (element.size() > unusedBytes && unusedBytes <= pageSizeBytes / BYTES_PER_UNUSED_BYTE) {
                if (pageType == BoltPage.BRANCH_PAGE_FLAG && pendingElements.size() > 2) {
                    // bbolt panics when it rebalances the only child of a branch, so the next page starts with two.
                    Element last = pendingElements.removeLast();
                    pageSizeBytes -= last.size();
                    flushPage();
                    append(last);
                } else if (pageType == BoltPage.LEAF_PAGE_FLAG) {
                    flushPage();
                }
            }
            append(element);
        }

        private void append(Element element) {
            pendingElements.add(element);
            pageSizeBytes += element.size();
        }

        /** Writes the current page, and returns the parent level. */
        private TreeLevel flushPage() throws IOException {
            TreeLevel parent = parentLevel == null ? new TreeLevel(BoltPage.BRANCH_PAGE_FLAG) : parentLevel;
            parentLevel = parent;
            parent.add(new Element(
                    pendingElements.getFirst().key(),
                    new byte[0],
                    writePage(pageType, pendingElements, pageSizeBytes),
                    0));
            pendingElements.clear();
            pageSizeBytes = BoltPage.HEADER_SIZE;
            return parent;
        }

        /** Writes the remaining pages of this level and those above it, and returns the ID of the root page. */
        long finish() throws IOException {
            return parentLevel == null
                    ? writePage(pageType, pendingElements, pageSizeBytes)
                    : flushPage().finish();
        }
    }

    /** Writes a page. Each element header holds the relative offset of its key, and each value follows its key. */
    private long writePage(int type, List<Element> elements, int size) throws IOException {
        int pages = Math.ceilDiv(size, PAGE_SIZE);
        ByteBuffer page = allocatePage(nextPageId, type, elements.size(), pages - 1);
        int data = BoltPage.HEADER_SIZE + elements.size() * BoltPage.ELEMENT_SIZE;
        for (Element element : elements) {
            int position = data - page.position();
            if (type == BoltPage.BRANCH_PAGE_FLAG) {
                page.putInt(position).putInt(element.key().length).putLong(element.childPageId());
            } else {
                page.putInt(element.flags())
                        .putInt(position)
                        .putInt(element.key().length)
                        .putInt(element.value().length);
            }
            data += element.key().length + element.value().length;
        }
        elements.forEach(element -> page.put(element.key()).put(element.value()));
        long number = nextPageId;
        nextPageId += pages;
        write(number, page);
        return number;
    }

    private static ByteBuffer allocatePage(long number, int type, int count, int overflow) {
        return ByteBuffer.allocate((overflow + 1) * PAGE_SIZE)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(number)
                .putShort((short) type)
                .putShort((short) count)
                .putInt(overflow);
    }

    private void write(long number, ByteBuffer page) throws IOException {
        ByteBuffer bytes = page.rewind();
        for (long position = number * PAGE_SIZE; bytes.hasRemaining(); ) {
            position += file.write(bytes, position);
        }
    }

    /** Completes the file and syncs it to disk. */
    public void finish() throws IOException {
        TreeLevel root = new TreeLevel(BoltPage.LEAF_PAGE_FLAG);
        for (Map.Entry<String, Long> bucket : rootPageIdByBucket.entrySet()) {
            byte[] header = ByteBuffer.allocate(BoltPage.HEADER_SIZE)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(bucket.getValue())
                    .array();
            root.add(new Element(bucket.getKey().getBytes(StandardCharsets.UTF_8), header, 0, BoltPage.BUCKET_FLAG));
        }
        long top = root.finish();
        write(FREELIST_PAGE_ID, allocatePage(FREELIST_PAGE_ID, BoltPage.FREELIST_PAGE_FLAG, 0, 0));
        for (int copy = 0; copy < 2; copy++) {
            BoltMeta meta = new BoltMeta(PAGE_SIZE, top, FREELIST_PAGE_ID, nextPageId, copy, true);
            write(copy, allocatePage(copy, BoltPage.META_PAGE_FLAG, 0, 0).put(meta.toBytes()));
        }
        file.force(true);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
