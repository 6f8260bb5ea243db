package io.davit.app.jvm;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Triggers G1 collections when the process goes idle, to return memory to the operating system. Collections cost CPU,
 * so only a few run after startup or a burst of work, and none while the process stays idle. Also reports the load to
 * {@link HeapHeadroom}.
 */
public final class IdleGc {

    private static final String PERIODIC_GC_INTERVAL_OPTION = "G1PeriodicGCInterval";
    private static final Duration DELAY_AFTER_START = Duration.ofSeconds(2);
    private static final Duration DELAY_AFTER_WORK = Duration.ofSeconds(10);
    private static final Duration STARTUP_PERIOD = Duration.ofSeconds(6);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** The number of idle checks after which the collections have had time to run. */
    private static final int IDLE_CHECK_COUNT = 45;

    private static final int STARTUP_CHECK_COUNT = 6;

    /** Allocating more than this many bytes within that many checks counts as work. */
    private static final long WORK_ALLOCATION_THRESHOLD_BYTES = 32 << 20;

    /* By the bytes allocated since the last check, the process is busy, quiet, or in between. */
    private static final long BUSY_ALLOCATION_THRESHOLD_BYTES = 24 << 20;
    private static final long IDLE_ALLOCATION_THRESHOLD_BYTES = 2 << 20;

    private IdleGc() {}

    public static void start() {
        Thread.ofPlatform().name("idle-collections").daemon().start(IdleGc::run);
    }

    private static void run() {
        try {
            Thread.sleep(DELAY_AFTER_START);
            HotSpotDiagnosticMXBean diagnosticBean = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            if (diagnosticBean.getVMOption(PERIODIC_GC_INTERVAL_OPTION).getOrigin() == VMOption.Origin.DEFAULT) {
                monitor(diagnosticBean, ManagementFactory.getPlatformMXBean(ThreadMXBean.class));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IllegalArgumentException e) {
            // This JVM has no such flag.
        }
    }

    private static void monitor(HotSpotDiagnosticMXBean diagnosticBean, ThreadMXBean threads)
            throws InterruptedException {
        HeapHeadroom headroom = new HeapHeadroom(diagnosticBean);
        MixedGcTrigger mixedGcTrigger = new MixedGcTrigger();
        diagnosticBean.setVMOption(PERIODIC_GC_INTERVAL_OPTION, Long.toString(DELAY_AFTER_START.toMillis()));
        Thread.sleep(STARTUP_PERIOD);
        long checked = threads.getTotalThreadAllocatedBytes();
        long lastCheck = checked;
        boolean collecting = true;
        for (int left = STARTUP_CHECK_COUNT; ; left--) {
            long allocated = threads.getTotalThreadAllocatedBytes();
            if (allocated - lastCheck > BUSY_ALLOCATION_THRESHOLD_BYTES) {
                headroom.adjustForLoad();
                mixedGcTrigger.recordWork();
            } else if (collecting && allocated - lastCheck < IDLE_ALLOCATION_THRESHOLD_BYTES) {
                headroom.minimize();
                long ownAllocation = threads.getCurrentThreadAllocatedBytes();
                mixedGcTrigger.triggerIfDue();
                // This thread's own allocations do not count as work.
                ownAllocation = threads.getCurrentThreadAllocatedBytes() - ownAllocation;
                allocated += ownAllocation;
                checked += ownAllocation;
            } else {
                headroom.restoreDefaults();
            }
            lastCheck = allocated;
            boolean worked = allocated - checked > WORK_ALLOCATION_THRESHOLD_BYTES;
            if (worked || left == 0) {
                diagnosticBean.setVMOption(
                        PERIODIC_GC_INTERVAL_OPTION, worked ? Long.toString(DELAY_AFTER_WORK.toMillis()) : "0");
                collecting = worked;
                checked = allocated;
                left = IDLE_CHECK_COUNT;
            }
            Thread.sleep(CHECK_INTERVAL);
        }
    }
}
