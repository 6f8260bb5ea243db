package io.davit.app.jvm;

import com.sun.management.HotSpotDiagnosticMXBean;

/**
 * How much of the heap is kept free. G1 knows only percentages, which leave a small heap no room for its young generation: a busy server would then be
 * a third slower.
 */
final class HeapRoom {

    private static final String LEAST_FREE = "MinHeapFreeRatio";
    private static final String MOST_FREE = "MaxHeapFreeRatio";
    private static final int TIGHT = 10;

    /** The free percentage at which a heap keeps its size. It leaves 5 % for old garbage before marking starts at 80 %. */
    private static final int AMPLE = 25;

    /** The bytes that are free at least during work. */
    private static final int ROOM = 96 << 20;

    private static final int REGION = 1 << 20;

    private final HotSpotDiagnosticMXBean jvm;
    private final int least;
    private final int most;

    /** The last size at which the heap was seen with ample room. */
    private long ampleSize;

    HeapRoom(HotSpotDiagnosticMXBean jvm) {
        this.jvm = jvm;
        this.least = Integer.parseInt(jvm.getVMOption(LEAST_FREE).getValue());
        this.most = Integer.parseInt(jvm.getVMOption(MOST_FREE).getValue());
    }

    /** The next collections leave hardly any room. Under load that would have G1 look for garbage all the time. */
    void tight() {
        keepFree(TIGHT, TIGHT);
    }

    /** For light work. */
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
     * G1 sizes the heap before it has removed old garbage, so each marking cycle would make it a little larger. A size that has had ample room
     * is kept until it is nearly full.
     */
    private int leastNow() {
        Runtime runtime = Runtime.getRuntime();
        long size = runtime.totalMemory();
        if (100 * runtime.freeMemory() >= AMPLE * size) {
            ampleSize = size;
        }
        return size == ampleSize ? Math.min(TIGHT, least) : least;
    }

    /** The percentages apply only after a marking cycle, which may never come. Arrays of half a region make the heap grow at once. */
    private static void grow() {
        var _ = new byte[ROOM / REGION][REGION / 2];
    }

    private void keepFree(int leastPercent, int mostPercent) {
        jvm.setVMOption(LEAST_FREE, "0"); // it must never be greater than the other
        jvm.setVMOption(MOST_FREE, Integer.toString(mostPercent));
        jvm.setVMOption(LEAST_FREE, Integer.toString(leastPercent));
    }
}
