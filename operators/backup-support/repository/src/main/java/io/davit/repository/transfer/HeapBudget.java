package io.davit.repository.transfer;

/** Sizes buffers and caches relative to the maximum heap, so that concurrent runs fit into a small container. */
public final class HeapBudget {

    private HeapBudget() {}

    /**
     * Returns how many items fit into a fraction of the heap, but at least one.
     *
     * @param heapDivisor 8 for an eighth of the heap
     * @param itemBytes the size of one item
     */
    public static int maxItemsInHeapFraction(int heapDivisor, int itemBytes, int max) {
        return Math.clamp(Runtime.getRuntime().maxMemory() / heapDivisor / itemBytes, 1, max);
    }
}
