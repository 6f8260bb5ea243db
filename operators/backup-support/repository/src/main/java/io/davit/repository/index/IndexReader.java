package io.davit.repository.index;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.pack.BlockReader;
import io.davit.repository.pack.ChunkLocation;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Reads the entries of a run and their content. */
public final class IndexReader {

    private final BlockReader blocks;
    private final IndexWriter.Root list;

    public IndexReader(BlockReader blocks, IndexWriter.Root list) {
        this.blocks = blocks;
        this.list = list;
    }

    /** Returns all entries, sorted by path. */
    public Iterator<IndexEntry> items() {
        return new Items((_, _) -> {});
    }

    public Optional<IndexEntry> find(String path) {
        ChunkLocation page = list.page();
        for (int height = list.height(); height > 0; height--) {
            page = findChildPage(new ListReader(blocks.read(page)), path);
        }
        ListReader items = new ListReader(blocks.read(page));
        while (!items.isAtEnd()) {
            IndexEntry indexEntry = IndexEntry.read(items);
            if (indexEntry.path().equals(path)) {
                return Optional.of(indexEntry);
            }
        }
        return Optional.empty();
    }

    /** Returns the only page that can contain the path: the last one that does not start after it. */
    private static ChunkLocation findChildPage(ListReader pages, String path) {
        pages.path();
        ChunkLocation page = pages.location();
        while (!pages.isAtEnd() && pages.path().compareTo(path) <= 0) {
            page = pages.location();
        }
        return page;
    }

    public InputStream open(IndexEntry indexEntry) {
        return findChildPage(blocks.read(indexEntry.content().location()), indexEntry.depth());
    }

    /** Streams the content that is the given number of levels below a chunk list. */
    private InputStream findChildPage(byte[] list, int levels) {
        InputStream content = new ByteArrayInputStream(list);
        for (int level = 0; level < levels; level++) {
            content = new ChunkInputStream(content, blocks);
        }
        return content;
    }

    /** Visits every chunk of the run, including those that hold its lists. */
    public void visit(BiConsumer<ContentHash, ChunkLocation> chunks) {
        Items items = new Items(chunks);
        while (items.hasNext()) {
            IndexEntry indexEntry = items.next();
            ChunkLocation content = indexEntry.content().location();
            if (indexEntry.depth() == 0) {
                chunks.accept(indexEntry.hash(), content);
            } else {
                visitLists(content, indexEntry.depth(), chunks);
            }
        }
    }

    /**
     * Visits lists level by level, because a list is split at arbitrary offsets and a single chunk of it cannot be
     * parsed.
     */
    private void visitLists(ChunkLocation content, int depth, BiConsumer<ContentHash, ChunkLocation> chunks) {
        byte[] top = blocks.read(content);
        chunks.accept(ContentHash.of(top, top.length), content);
        for (int level = 0; level < depth; level++) {
            ListReader parts = new ListReader(findChildPage(top, level));
            while (!parts.isAtEnd()) {
                ContentHash hash = parts.hash();
                chunks.accept(hash, parts.location());
            }
        }
    }

    /** Traverses the tree of pages. */
    private final class Items implements Iterator<IndexEntry> {

        private final BiConsumer<ContentHash, ChunkLocation> pages;
        private final Deque<ListReader> open = new ArrayDeque<>();

        Items(BiConsumer<ContentHash, ChunkLocation> pages) {
            this.pages = pages;
            open(list.page());
        }

        @Override
        public boolean hasNext() {
            while (!open.isEmpty()) {
                ListReader page = open.element();
                if (page.isAtEnd()) {
                    open.remove();
                } else if (open.size() > list.height()) {
                    return true;
                } else {
                    page.path();
                    open(page.location());
                }
            }
            return false;
        }

        @Override
        public IndexEntry next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return IndexEntry.read(open.element());
        }

        private void open(ChunkLocation page) {
            byte[] bytes = blocks.read(page);
            pages.accept(ContentHash.of(bytes, bytes.length), page);
            open.push(new ListReader(bytes));
        }
    }
}
