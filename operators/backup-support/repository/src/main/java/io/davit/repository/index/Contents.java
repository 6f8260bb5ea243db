package io.davit.repository.index;

import io.davit.repository.chunk.Hash;
import io.davit.repository.pack.Blocks;
import io.davit.repository.pack.Location;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Reads the entries of a run and their content. */
public final class Contents {

    private final Blocks blocks;
    private final EntryList.Root list;

    public Contents(Blocks blocks, EntryList.Root list) {
        this.blocks = blocks;
        this.list = list;
    }

    /** Returns all entries, sorted by path. */
    public Iterator<Item> items() {
        return new Items((_, _) -> {});
    }

    public Optional<Item> find(String path) {
        Location page = list.page();
        for (int height = list.height(); height > 0; height--) {
            page = below(new ListReader(blocks.read(page)), path);
        }
        ListReader items = new ListReader(blocks.read(page));
        while (!items.isAtEnd()) {
            Item item = Item.read(items);
            if (item.path().equals(path)) {
                return Optional.of(item);
            }
        }
        return Optional.empty();
    }

    /** Returns the only page that can contain the path: the last one that does not start after it. */
    private static Location below(ListReader pages, String path) {
        pages.path();
        Location page = pages.location();
        while (!pages.isAtEnd() && pages.path().compareTo(path) <= 0) {
            page = pages.location();
        }
        return page;
    }

    public InputStream open(Item item) {
        return below(blocks.read(item.content().location()), item.depth());
    }

    /** Streams the content that is the given number of levels below a chunk list. */
    private InputStream below(byte[] list, int levels) {
        InputStream content = new ByteArrayInputStream(list);
        for (int level = 0; level < levels; level++) {
            content = new ChunkStream(content, blocks);
        }
        return content;
    }

    /** Visits every chunk of the run, including those that hold its lists. */
    public void visit(BiConsumer<Hash, Location> chunks) {
        Items items = new Items(chunks);
        while (items.hasNext()) {
            Item item = items.next();
            Location content = item.content().location();
            if (item.depth() == 0) {
                chunks.accept(item.hash(), content);
            } else {
                visitLists(content, item.depth(), chunks);
            }
        }
    }

    /**
     * Visits lists level by level, because a list is split at arbitrary offsets and a single chunk of it cannot be
     * parsed.
     */
    private void visitLists(Location content, int depth, BiConsumer<Hash, Location> chunks) {
        byte[] top = blocks.read(content);
        chunks.accept(Hash.of(top, top.length), content);
        for (int level = 0; level < depth; level++) {
            ListReader parts = new ListReader(below(top, level));
            while (!parts.isAtEnd()) {
                Hash hash = parts.hash();
                chunks.accept(hash, parts.location());
            }
        }
    }

    /** Traverses the tree of pages. */
    private final class Items implements Iterator<Item> {

        private final BiConsumer<Hash, Location> pages;
        private final Deque<ListReader> open = new ArrayDeque<>();

        Items(BiConsumer<Hash, Location> pages) {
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
        public Item next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return Item.read(open.element());
        }

        private void open(Location page) {
            byte[] bytes = blocks.read(page);
            pages.accept(Hash.of(bytes, bytes.length), page);
            open.push(new ListReader(bytes));
        }
    }
}
