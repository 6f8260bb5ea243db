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
public final class IndexEntrySorter {

    private static final int BATCH_SIZE = 1 << 14;

    private final Runnable flushPending;
    private final List<IndexEntry> unsorted = new ArrayList<>();
    private final List<byte[]> batches = new ArrayList<>();

    /**
     * @param flushPending assigns a location to every pending chunk
     */
    public IndexEntrySorter(Runnable flushPending) {
        this.flushPending = flushPending;
    }

    public void add(IndexEntry indexEntry) {
        unsorted.add(indexEntry);
        if (unsorted.size() >= BATCH_SIZE) {
            finishBatch();
        }
    }

    /** Returns the entries in path order. For a duplicate path, the last one added wins. */
    public Iterator<IndexEntry> sortedIterator() {
        finishBatch();
        return new MergingIterator(batches);
    }

    private void finishBatch() {
        flushPending.run();
        unsorted.sort(Comparator.comparing(IndexEntry::path));
        DeltaListWriter list = new DeltaListWriter();
        unsorted.forEach(indexEntry -> indexEntry.write(list));
        unsorted.clear();
        batches.add(list.drain());
    }

    private static final class MergingIterator implements Iterator<IndexEntry> {

        private final PriorityQueue<Batch> batches = new PriorityQueue<>(
                Comparator.comparing((Batch batch) -> batch.next.path()).thenComparingInt(batch -> batch.number));
        private @Nullable IndexEntry next;

        MergingIterator(List<byte[]> lists) {
            for (int i = 0; i < lists.size(); i++) {
                DeltaListReader list = new DeltaListReader(lists.get(i));
                if (!list.isAtEnd()) {
                    batches.add(new Batch(i, list));
                }
            }
            next = poll();
        }

        @Override
        public boolean hasNext() {
            return next != null;
        }

        @Override
        public IndexEntry next() {
            IndexEntry latest = next;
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

        private @Nullable IndexEntry poll() {
            Batch first = batches.poll();
            if (first == null) {
                return null;
            }
            IndexEntry indexEntry = first.next;
            if (!first.list.isAtEnd()) {
                first.next = IndexEntry.read(first.list);
                batches.add(first);
            }
            return indexEntry;
        }
    }

    private static final class Batch {

        private final int number;
        private final DeltaListReader list;
        private IndexEntry next;

        Batch(int number, DeltaListReader list) {
            this.number = number;
            this.list = list;
            this.next = IndexEntry.read(list);
        }
    }
}
