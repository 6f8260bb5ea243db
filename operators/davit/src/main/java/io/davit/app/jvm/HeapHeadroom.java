package io.davit.app.jvm;

import com.sun.management.HotSpotDiagnosticMXBean;

/**
 * Controls how much of the heap is kept free. G1 only supports percentages, which leave a small heap too little space
 * for the young generation and slow a busy server by a third.
 */
final class HeapHeadroom {

    private static final String MIN_HEAP_FREE_RATIO_OPTION = "MinHeapFreeRatio";
    private static final String MAX_HEAP_FREE_RATIO_OPTION = "MaxHeapFreeRatio";
    private static final int IDLE_HEAP_FREE_PERCENT = 10;

    /**
     * The free percentage at which the heap keeps its size. It leaves 5% for old-generation garbage before marking
     * starts at 80%.
     */
    private static final int SUFFICIENT_FREE_PERCENT = 25;

    /** The minimum number of free bytes under load. */
    private static final int MIN_FREE_BYTES = 96 << 20;

    private static final int G1_REGION_BYTES = 1 << 20;

    private final HotSpotDiagnosticMXBean diagnosticBean;
    private final int minFreePercent;
    private final int maxFreePercent;

    /** The last heap size that had enough free space. */
    private long lastSufficientHeapBytes;

    HeapHeadroom(HotSpotDiagnosticMXBean diagnosticBean) {
        this.diagnosticBean = diagnosticBean;
        this.minFreePercent = Integer.parseInt(
                diagnosticBean.getVMOption(MIN_HEAP_FREE_RATIO_OPTION).getValue());
        this.maxFreePercent = Integer.parseInt(
                diagnosticBean.getVMOption(MAX_HEAP_FREE_RATIO_OPTION).getValue());
    }

    /**
     * Makes the next collections shrink the heap as far as possible. Under load, this would keep G1 marking constantly.
     */
    void minimize() {
        setFreeRatios(IDLE_HEAP_FREE_PERCENT, IDLE_HEAP_FREE_PERCENT);
    }

    /** Restores the settings for light load. */
    void restoreDefaults() {
        setFreeRatios(currentMinFreePercent(), maxFreePercent);
    }

    void adjustForLoad() {
        Runtime runtime = Runtime.getRuntime();
        long size = runtime.totalMemory();
        int percent = (int) (100L * MIN_FREE_BYTES / (size - runtime.freeMemory() + MIN_FREE_BYTES));
        setFreeRatios(Math.max(currentMinFreePercent(), percent), Math.max(maxFreePercent, percent));
        if (size < MIN_FREE_BYTES + MIN_FREE_BYTES / 4 && runtime.maxMemory() > 4L * MIN_FREE_BYTES) {
            growHeap();
        }
    }

    /**
     * G1 resizes the heap before it reclaims old-generation garbage, so every marking cycle would grow it slightly. A
     * size that once had enough free space is kept until it is nearly full.
     */
    private int currentMinFreePercent() {
        Runtime runtime = Runtime.getRuntime();
        long size = runtime.totalMemory();
        if (100 * runtime.freeMemory() >= SUFFICIENT_FREE_PERCENT * size) {
            lastSufficientHeapBytes = size;
        }
        return size == lastSufficientHeapBytes ? Math.min(IDLE_HEAP_FREE_PERCENT, minFreePercent) : minFreePercent;
    }

    /**
     * Grows the heap immediately by allocating humongous arrays. The free ratios only apply after a marking cycle,
     * which may never run.
     */
    private static void growHeap() {
        var _ = new byte[MIN_FREE_BYTES / G1_REGION_BYTES][G1_REGION_BYTES / 2];
    }

    private void setFreeRatios(int minPercent, int maxPercent) {
        diagnosticBean.setVMOption(
                MIN_HEAP_FREE_RATIO_OPTION, "0"); // the minimum free ratio must never exceed the maximum
        diagnosticBean.setVMOption(MAX_HEAP_FREE_RATIO_OPTION, Integer.toString(maxPercent));
        diagnosticBean.setVMOption(MIN_HEAP_FREE_RATIO_OPTION, Integer.toString(minPercent));
    }
}
