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
    static final long MOST = 10_000;

    private static final double FULL = 0.9;
    private static final double BUSY = 0.8;

    private final Consumer<String> end;
    private long began = -1;
    private long stopped;

    /**
     * @param end receives the error message
     */
    public GcOverheadMonitor(Consumer<String> end) {
        this.end = end;
    }

    /** Subscribes to this JVM's GC notifications. */
    public void watch() {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener((notification, any) -> collected(notification), null, null);
            }
        }
    }

    private void collected(Notification notification) {
        if (notification.getUserData() instanceof CompositeData data) {
            GcInfo collection = GarbageCollectionNotificationInfo.from(data).getGcInfo();
            Runtime jvm = Runtime.getRuntime();
            double used = (double) (jvm.totalMemory() - jvm.freeMemory()) / jvm.maxMemory();
            collected(collection.getStartTime(), collection.getEndTime(), used);
        }
    }

    /**
     * Records a garbage collection.
     *
     * @param start the start time in milliseconds, like {@code finish}
     * @param used the fraction of the heap in use afterwards
     */
    synchronized void collected(long start, long finish, double used) {
        if (used < FULL) {
            began = -1;
            return;
        }
        if (began < 0) {
            began = start;
            stopped = 0;
        }
        stopped += finish - start;
        long lasted = finish - began;
        if (lasted < MOST) {
            return;
        }
        began = -1;
        if (stopped >= BUSY * lasted) {
            end.accept("the heap of " + (Runtime.getRuntime().maxMemory() >> 20) + " MB is full: for " + lasted / 1000
                    + " s, garbage collection took " + 100 * stopped / lasted + " % of the time");
        }
    }
}
