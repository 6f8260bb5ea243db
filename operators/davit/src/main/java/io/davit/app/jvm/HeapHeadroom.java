package io.davit.app.jvm;

import com.sun.management.HotSpotDiagnosticMXBean;

/**
 * Controls how much of the heap is kept free. G1 only supports percentages, which leave a small heap too little space
 * for the young generation and slow a busy server by a third.
 */
final class HeapHeadroom {

    private static final String LEAST_FREE = "MinHeapFreeRatio";
    private static final String MOST_FREE = "MaxHeapFreeRatio";
    private static final int TIGHT = 10;

    /**
     * The free percentage at which the heap keeps its size. It leaves 5% for old-generation garbage before marking
     * starts at 80%.
     */
    private static final int AMPLE = 25;

    /** The minimum number of free bytes under load. */
    private static final int ROOM = 96 << 20;

    private static final int REGION = 1 << 20;

    private final HotSpotDiagnosticMXBean jvm;
    private final int least;
    private final int most;

    /** The last heap size that had enough free space. */
    private long ampleSize;

    HeapHeadroom(HotSpotDiagnosticMXBean jvm) {
        this.jvm = jvm;
        this.least = Integer.parseInt(jvm.getVMOption(LEAST_FREE).getValue());
        this.most = Integer.parseInt(jvm.getVMOption(MOST_FREE).getValue());
    }

    /**
     * Makes the next collections shrink the heap as far as possible. Under load, this would keep G1 marking constantly.
     */
    void tight() {
        keepFree(TIGHT, TIGHT);
    }

    /** Restores the settings for light load. */
    void usual() {
        keepFree(leastNow(), most);
    }

    void forWork() {
        Runtime runtime = Runtime.getRuntime();
        long size = runtime.totalMemory();
        int percent = (int) (100L * ROOM / (size - runtime.freeMemory() + ROOM));
        keepFree(Math.max(leastNow(), percent), Math.max(most, percent));
        if (size < ROOM + ROOM / 4 && runtime.maxMemory() > 4L * ROOM) {
            grow();
        }
    }

    /**
     * G1 resizes the heap before it reclaims old-generation garbage, so every marking cycle would grow it slightly. A
     * size that once had enough free space is kept until it is nearly full.
     */
    private int leastNow() {
        Runtime runtime = Runtime.getRuntime();
        long size = runtime.totalMemory();
        if (100 * runtime.freeMemory() >= AMPLE * size) {
            ampleSize = size;
        }
        return size == ampleSize ? Math.min(TIGHT, least) : least;
    }

    /**
     * Grows the heap immediately by allocating humongous arrays. The free ratios only apply after a marking cycle,
     * which may never run.
     */
    private static void grow() {
        var _ = new byte[ROOM / REGION][REGION / 2];
    }

    private void keepFree(int leastPercent, int mostPercent) {
        jvm.setVMOption(LEAST_FREE, "0"); // the minimum free ratio must never exceed the maximum
        jvm.setVMOption(MOST_FREE, Integer.toString(mostPercent));
        jvm.setVMOption(LEAST_FREE, Integer.toString(leastPercent));
    }
}
