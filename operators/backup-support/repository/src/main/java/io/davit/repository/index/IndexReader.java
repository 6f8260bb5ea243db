package io.davit.repository.index;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.pack.BlockReader;
import io.davit.repository.pack.ChunkFallback;
import io.davit.repository.pack.ChunkLocation;
import io.davit.repository.pack.StoredChunk;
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

    private final BlockReader blockReader;
    private final IndexWriter.Root root;
    private final ChunkFallback fallback;

    public IndexReader(BlockReader blockReader, IndexWriter.Root root) {
        this(blockReader, root, (_, _) -> Optional.empty());
    }

    public IndexReader(BlockReader blockReader, IndexWriter.Root root, ChunkFallback fallback) {
        this.blockReader = blockReader;
        this.root = root;
        this.fallback = fallback;
    }

    /** Returns all entries, sorted by path. */
    public Iterator<IndexEntry> entries() {
        return new EntryIterator((_, _) -> {});
    }

    public Optional<IndexEntry> find(String path) {
        ChunkLocation page = root.page();
        for (int height = root.height(); height > 0; height--) {
            page = findChildPage(new DeltaListReader(blockReader.read(page)), path);
        }
        DeltaListReader items = new DeltaListReader(blockReader.read(page));
        while (!items.isAtEnd()) {
            IndexEntry indexEntry = IndexEntry.read(items);
            if (indexEntry.path().equals(path)) {
                return Optional.of(indexEntry);
            }
        }
        return Optional.empty();
    }

    /** Returns the only page that can contain the path: the last one that does not start after it. */
    private static ChunkLocation findChildPage(DeltaListReader pages, String path) {
        pages.readPath();
        ChunkLocation page = pages.readLocation();
        while (!pages.isAtEnd() && pages.readPath().compareTo(path) <= 0) {
            page = pages.readLocation();
        }
        return page;
    }

    public InputStream open(IndexEntry indexEntry) {
        ChunkLocation top = indexEntry.content().location();
        // The hash of an entry identifies a chunk only if that is its entire content.
        return openContent(
                indexEntry.depth() == 0 ? read(new StoredChunk(indexEntry.hash(), top)) : blockReader.read(top),
                indexEntry.depth());
    }

    /** Reads a chunk, or an intact copy of it. */
    public byte[] read(StoredChunk chunk) {
        try {
            return blockReader.read(chunk.location());
        } catch (RepositoryException e) {
            return fallback.recover(chunk, e);
        }
    }

    /** Streams the content that is the given number of levels below a chunk list. */
    private InputStream openContent(byte[] list, int levels) {
        InputStream content = new ByteArrayInputStream(list);
        for (int level = 0; level < levels; level++) {
            content = new ChunkInputStream(content, blockReader, fallback);
        }
        return content;
    }

    /** Visits every chunk of the run, including those that hold its lists. */
    public void visitChunks(BiConsumer<ContentHash, ChunkLocation> chunks) {
        EntryIterator items = new EntryIterator(chunks);
        while (items.hasNext()) {
            IndexEntry indexEntry = items.next();
            ChunkLocation content = indexEntry.content().location();
            if (indexEntry.depth() == 0) {
                chunks.accept(indexEntry.hash(), content);
            } else {
                visitChunkLists(content, indexEntry.depth(), chunks);
            }
        }
    }

    /**
     * Visits lists level by level, because a list is split at arbitrary offsets and a single chunk of it cannot be
     * parsed.
     */
    private void visitChunkLists(ChunkLocation content, int depth, BiConsumer<ContentHash, ChunkLocation> chunks) {
        byte[] top = blockReader.read(content);
        chunks.accept(ContentHash.of(top, top.length), content);
        for (int level = 0; level < depth; level++) {
            DeltaListReader parts = new DeltaListReader(openContent(top, level));
            while (!parts.isAtEnd()) {
                ContentHash hash = parts.readHash();
                chunks.accept(hash, parts.readLocation());
            }
        }
    }

    /** Traverses the tree of pages. */
    private final class EntryIterator implements Iterator<IndexEntry> {

        private final BiConsumer<ContentHash, ChunkLocation> pageVisitor;
        private final Deque<DeltaListReader> openPages = new ArrayDeque<>();

        EntryIterator(BiConsumer<ContentHash, ChunkLocation> pageVisitor) {
            this.pageVisitor = pageVisitor;
            open(root.page());
        }

        @Override
        public boolean hasNext() {
            while (!openPages.isEmpty()) {
                DeltaListReader page = openPages.element();
                if (page.isAtEnd()) {
                    openPages.remove();
                } else if (openPages.size() > root.height()) {
                    return true;
                } else {
                    page.readPath();
                    open(page.readLocation());
                }
            }
            return false;
        }

        @Override
        public IndexEntry next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return IndexEntry.read(openPages.element());
        }

        private void open(ChunkLocation page) {
            byte[] bytes = blockReader.read(page);
            pageVisitor.accept(ContentHash.of(bytes, bytes.length), page);
            openPages.push(new DeltaListReader(bytes));
        }
    }
}
