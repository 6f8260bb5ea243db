package io.davit.repository.index;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.pack.ChunkLocation;
import io.davit.repository.pack.PackWriter;
import io.davit.repository.pack.PendingChunk;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Writes the sorted index of a run's entries as a tree of pages, which are stored as ordinary chunks.
 *
 * <p>Pages are small, because a page is stored again whenever one of its entries changes, and hashes do not compress.
 * Page boundaries depend on the hashes of paths rather than on an entry count, so a run with few changes shares most
 * pages with the previous one.
 */
public final class IndexWriter {

    private static final int MIN_PAGE_ENTRIES = 2;
    private static final int AVERAGE_PAGE_ENTRIES = 5;
    private static final int MAX_PAGE_ENTRIES = 128;

    private final PackWriter packWriter;

    /**
     * @param height the number of levels below the page; 0 for a leaf
     */
    public record Root(ChunkLocation page, int height) {}

    /**
     * @param path the first path on the page
     */
    private record Page(String path, PendingChunk chunk) {

        void write(DeltaListWriter list) {
            list.writePath(path).writeLocation(chunk.location());
        }
    }

    public IndexWriter(PackWriter packWriter) {
        this.packWriter = packWriter;
    }

    public Root write(Iterator<IndexEntry> items) {
        int height = 0;
        List<Page> pages = writePages(items, IndexEntry::path, IndexEntry::write, height);
        while (pages.size() > 1) {
            height++;
            pages = writePages(pages.iterator(), Page::path, Page::write, height);
        }
        return new Root(pages.getFirst().chunk().location(), height);
    }

    private <T> List<Page> writePages(
            Iterator<T> values, Function<T, String> path, BiConsumer<T, DeltaListWriter> write, int height) {
        List<Page> pages = new ArrayList<>();
        DeltaListWriter list = new DeltaListWriter();
        String firstPath = "";
        int length = 0;
        while (values.hasNext()) {
            T value = values.next();
            if (length == 0) {
                firstPath = path.apply(value);
            }
            write.accept(value, list);
            length++;
            if (isPageBoundary(path.apply(value), height, length)) {
                pages.add(writePage(firstPath, list));
                length = 0;
            }
        }
        if (length > 0 || pages.isEmpty()) {
            pages.add(writePage(firstPath, list));
        }
        packWriter.flush();
        return pages;
    }

    private Page writePage(String firstPath, DeltaListWriter list) {
        byte[] chunk = list.drain();
        return new Page(firstPath, packWriter.store(ContentHash.of(chunk, chunk.length), chunk));
    }

    private static boolean isPageBoundary(String path, int height, int length) {
        int spread = (path.hashCode() + height) * 0x9e3779b9;
        return length >= MAX_PAGE_ENTRIES
                || (length >= MIN_PAGE_ENTRIES && (spread >>> 16) % AVERAGE_PAGE_ENTRIES == 0);
    }
}
