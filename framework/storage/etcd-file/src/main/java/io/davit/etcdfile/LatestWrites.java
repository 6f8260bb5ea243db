package io.davit.etcdfile;

import java.util.BitSet;

/**
 * Finds the last write of each existing key in a sequence of writes, which are the writes that compaction retains. Heap
 * use is bounded for any number of keys, at the price of reading the sequence again if there are very many.
 */
public final class LatestWrites {

    /** Receives writes in revision order. */
    @FunctionalInterface
    public interface Visitor {
        void visit(byte[] key, boolean deletion);
    }

    /** A sequence of writes that is the same each time that it is read. */
    @FunctionalInterface
    public interface Source<E extends Exception> {
        void forEach(Visitor visitor) throws E;
    }

    private LatestWrites() {}

    /** Returns the zero-based positions of the latest writes in the sequence. */
    public static <E extends Exception> BitSet find(Source<E> writes) throws E {
        return find(writes, new KeyVersionTable());
    }

    static <E extends Exception> BitSet find(Source<E> writes, KeyVersionTable states) throws E {
        BitSet latest = new BitSet();
        do {
            int[] next = {0};
            writes.forEach((key, deletion) -> {
                int position = next[0]++;
                int slot = states.findSlot(key);
                if (slot != KeyVersionTable.DEFERRED_TO_LATER_PASS) {
                    states.set(slot, position, deletion ? 0 : 1);
                }
            });
            states.forEachLiveCreateRevision(position -> latest.set((int) position));
        } while (states.nextPass());
        return latest;
    }
}
