package io.davit.app.jvm;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.Consumer;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * Detects GC thrashing on a full heap. The JVM would otherwise be unresponsive for minutes before it throws an
 * OutOfMemoryError.
 *
 * <p>It runs only on GC notifications, so it costs nothing between collections.
 */
public final class GcOverheadMonitor {

    /** How long thrashing is tolerated, in milliseconds. */
    static final long MAX_THRASHING_MILLIS = 10_000;

    private static final double HEAP_USAGE_THRESHOLD = 0.9;
    private static final double GC_TIME_THRESHOLD = 0.8;

    private final Consumer<String> onThrashing;
    private long highUsageStartMillis = -1;
    private long totalGcPauseMillis;

    /**
     * @param onThrashing receives the error message
     */
    public GcOverheadMonitor(Consumer<String> onThrashing) {
        this.onThrashing = onThrashing;
    }

    /** Subscribes to this JVM's GC notifications. */
    public void start() {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener((notification, handback) -> onCollection(notification), null, null);
            }
        }
    }

    private void onCollection(Notification notification) {
        if (notification.getUserData() instanceof CompositeData data) {
            GcInfo collection = GarbageCollectionNotificationInfo.from(data).getGcInfo();
            Runtime jvm = Runtime.getRuntime();
            double heapUsage = (double) (jvm.totalMemory() - jvm.freeMemory()) / jvm.maxMemory();
            recordCollection(collection.getStartTime(), collection.getEndTime(), heapUsage);
        }
    }

    /**
     * Records a garbage collection.
     *
     * @param start the start time in milliseconds, like {@code finish}
     * @param heapUsage the fraction of the heap in use afterwards
     */
    synchronized void recordCollection(long start, long finish, double heapUsage) {
        if (heapUsage < HEAP_USAGE_THRESHOLD) {
            highUsageStartMillis = -1;
            return;
        }
        if (highUsageStartMillis < 0) {
            highUsageStartMillis = start;
            totalGcPauseMillis = 0;
        }
        totalGcPauseMillis += finish - start;
        long elapsed = finish - highUsageStartMillis;
        if (elapsed < MAX_THRASHING_MILLIS) {
            return;
        }
        highUsageStartMillis = -1;
        if (totalGcPauseMillis >= GC_TIME_THRESHOLD * elapsed) {
            onThrashing.accept(
                    "the heap of " + (Runtime.getRuntime().maxMemory() >> 20) + " MB is full: for " + elapsed / 1000
                            + " s, garbage collection took " + 100 * totalGcPauseMillis / elapsed + " % of the time");
        }
    }
}
