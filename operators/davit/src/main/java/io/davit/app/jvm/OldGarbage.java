package io.davit.app.jvm;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;

/**
 * Has G1 remove the garbage that lies between old objects. It does so only in the young collections that follow a marking cycle, and an idle process has
 * none. {@code System.gc()} would stop a large heap for seconds.
 */
final class OldGarbage {

    private static final String MARKING = "G1 Concurrent GC";
    private static final String YOUNG = "G1 Young Generation";
    private static final String OLD_POOL = "G1 Old Gen";

    /** A marking cycle stops the process twice. */
    private static final int STOPS_PER_MARKING = 2;

    private static final int ARRAY_SIZE = 64 * 1024;

    private long markingStopsAtWork;
    private boolean due;

    @SuppressWarnings("UnusedVariable") // keeps the compiler from removing the allocation
    private byte[] allocated = {};

    /** Notes work, which leaves garbage. */
    void worked() {
        markingStopsAtWork = count(MARKING);
        due = true;
    }

    /** Causes those collections, once after work, when a marking cycle has ended since. Does nothing with another collector than G1. */
    void remove() {
        if (!due || count(MARKING) < markingStopsAtWork + STOPS_PER_MARKING) {
            return;
        }
        due = false;
        collectYoung(); // the first one only prepares the others
        long before;
        do {
            before = oldBytes();
            collectYoung();
        } while (oldBytes() < before);
    }

    private void collectYoung() {
        long before = count(YOUNG);
        while (count(YOUNG) == before) {
            allocated = new byte[ARRAY_SIZE];
        }
    }

    private static long oldBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(OLD_POOL))
                .mapToLong(pool -> pool.getUsage().getUsed())
                .sum();
    }

    private static long count(String collector) {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(bean -> bean.getName().equals(collector))
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }
}
