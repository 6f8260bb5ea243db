package io.davit.repository.index;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Sorts entries by path, using about 50 bytes each for a million entries: they are kept in sorted batches that are
 * merged when read.
 */
public final class ItemSorter {

    private static final int PART = 1 << 14;

    private final Runnable placeAll;
    private final List<Item> unsorted = new ArrayList<>();
    private final List<byte[]> parts = new ArrayList<>();

    /**
     * @param placeAll assigns a location to every pending chunk
     */
    public ItemSorter(Runnable placeAll) {
        this.placeAll = placeAll;
    }

    public void add(Item item) {
        unsorted.add(item);
        if (unsorted.size() >= PART) {
            finishPart();
        }
    }

    /** Returns the entries in path order. For a duplicate path, the last one added wins. */
    public Iterator<Item> sorted() {
        finishPart();
        return new Merged(parts);
    }

    private void finishPart() {
        placeAll.run();
        unsorted.sort(Comparator.comparing(Item::path));
        ListWriter list = new ListWriter();
        unsorted.forEach(item -> item.write(list));
        unsorted.clear();
        parts.add(list.take());
    }

    private static final class Merged implements Iterator<Item> {

        private final PriorityQueue<Part> parts = new PriorityQueue<>(
                Comparator.comparing((Part part) -> part.next.path()).thenComparingInt(part -> part.number));
        private @Nullable Item next;

        Merged(List<byte[]> lists) {
            for (int i = 0; i < lists.size(); i++) {
                ListReader list = new ListReader(lists.get(i));
                if (!list.isAtEnd()) {
                    parts.add(new Part(i, list));
                }
            }
            next = poll();
        }

        @Override
        public boolean hasNext() {
            return next != null;
        }

        @Override
        public Item next() {
            Item latest = next;
            if (latest == null) {
                throw new NoSuchElementException();
            }
            next = poll();
            while (next != null && next.path().equals(latest.path())) {
                latest = next;
                next = poll();
            }
            return latest;
        }

        private @Nullable Item poll() {
            Part first = parts.poll();
            if (first == null) {
                return null;
            }
            Item item = first.next;
            if (!first.list.isAtEnd()) {
                first.next = Item.read(first.list);
                parts.add(first);
            }
            return item;
        }
    }

    private static final class Part {

        private final int number;
        private final ListReader list;
        private Item next;

        Part(int number, ListReader list) {
            this.number = number;
            this.list = list;
            this.next = Item.read(list);
        }
    }
}
