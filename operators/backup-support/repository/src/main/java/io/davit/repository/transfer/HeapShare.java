package io.davit.repository.transfer;

/** Sizes buffers and caches by the maximum heap, so that several runs at once fit into a small container. */
public final class HeapShare {

    private HeapShare() {}

    /**
     * How many items fit into a share of the heap: at least one.
     *
     * @param divisor 8 for an eighth of the heap
     * @param itemBytes the size of one item
     */
    public static int items(int divisor, int itemBytes, int max) {
        return Math.clamp(Runtime.getRuntime().maxMemory() / divisor / itemBytes, 1, max);
    }
}
