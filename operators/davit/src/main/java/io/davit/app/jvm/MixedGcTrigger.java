package io.davit.app.jvm;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;

/**
 * Triggers G1 mixed collections to reclaim old-generation garbage. They only run in the young collections after a
 * marking cycle, which an idle process never has. {@code System.gc()} would pause a large heap for seconds.
 */
final class MixedGcTrigger {

    private static final String CONCURRENT_COLLECTOR_NAME = "G1 Concurrent GC";
    private static final String YOUNG_COLLECTOR_NAME = "G1 Young Generation";
    private static final String OLD_GEN_POOL_NAME = "G1 Old Gen";

    /** A marking cycle has two pauses. */
    private static final int PAUSES_PER_MARKING_CYCLE = 2;

    private static final int ALLOCATION_CHUNK_BYTES = 64 * 1024;

    private long markingPauseCountAtRequest;
    private boolean mixedGcPending;

    @SuppressWarnings("UnusedVariable") // keeps the compiler from removing the allocation
    private byte[] allocationSink = {};

    /** Records that work has produced garbage. */
    void requestMixedGc() {
        markingPauseCountAtRequest = collectionCount(CONCURRENT_COLLECTOR_NAME);
        mixedGcPending = true;
    }

    /**
     * Triggers the mixed collections once after work, as soon as a marking cycle has completed. Does nothing unless the
     * collector is G1.
     */
    void triggerIfDue() {
        if (!mixedGcPending
                || collectionCount(CONCURRENT_COLLECTOR_NAME) < markingPauseCountAtRequest + PAUSES_PER_MARKING_CYCLE) {
            return;
        }
        mixedGcPending = false;
        triggerYoungCollection(); // the first collection only prepares the mixed ones
        long before;
        do {
            before = oldGenUsedBytes();
            triggerYoungCollection();
        } while (oldGenUsedBytes() < before);
    }

    private void triggerYoungCollection() {
        long before = collectionCount(YOUNG_COLLECTOR_NAME);
        while (collectionCount(YOUNG_COLLECTOR_NAME) == before) {
            allocationSink = new byte[ALLOCATION_CHUNK_BYTES];
        }
    }

    private static long oldGenUsedBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(OLD_GEN_POOL_NAME))
                .mapToLong(pool -> pool.getUsage().getUsed())
                .sum();
    }

    private static long collectionCount(String collector) {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(bean -> bean.getName().equals(collector))
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }
}
