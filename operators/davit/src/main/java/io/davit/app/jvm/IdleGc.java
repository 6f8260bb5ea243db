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
    private static final Duration GC_INTERVAL_AFTER_STARTUP = Duration.ofSeconds(2);
    private static final Duration GC_INTERVAL_AFTER_LOAD = Duration.ofSeconds(10);
    private static final Duration MONITOR_INITIAL_DELAY = Duration.ofSeconds(6);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The number of idle checks after which the collections have had time to run. */
    private static final int IDLE_POLLS_BEFORE_GC_DISABLED = 45;

    private static final int STARTUP_POLLS_BEFORE_GC_DISABLED = 6;

    /** Allocating more than this many bytes within that many checks counts as work. */
    private static final long ALLOCATED_BYTES_TO_ENABLE_GC = 32 << 20;

    /* By the bytes allocated since the last check, the process is busy, quiet, or in between. */
    private static final long MIN_BUSY_BYTES_PER_POLL = 24 << 20;
    private static final long MAX_IDLE_BYTES_PER_POLL = 2 << 20;

    private IdleGc() {}

    public static void start() {
        Thread.ofPlatform().name("idle-collections").daemon().start(IdleGc::run);
    }

    private static void run() {
        try {
            Thread.sleep(GC_INTERVAL_AFTER_STARTUP);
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
        diagnosticBean.setVMOption(PERIODIC_GC_INTERVAL_OPTION, Long.toString(GC_INTERVAL_AFTER_STARTUP.toMillis()));
        Thread.sleep(MONITOR_INITIAL_DELAY);
        long checked = threads.getTotalThreadAllocatedBytes();
        long lastCheck = checked;
        boolean collecting = true;
        for (int left = STARTUP_POLLS_BEFORE_GC_DISABLED; ; left--) {
            long allocated = threads.getTotalThreadAllocatedBytes();
            if (allocated - lastCheck > MIN_BUSY_BYTES_PER_POLL) {
                headroom.adjustForLoad();
                mixedGcTrigger.requestMixedGc();
            } else if (collecting && allocated - lastCheck < MAX_IDLE_BYTES_PER_POLL) {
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
            boolean worked = allocated - checked > ALLOCATED_BYTES_TO_ENABLE_GC;
            if (worked || left == 0) {
                diagnosticBean.setVMOption(
                        PERIODIC_GC_INTERVAL_OPTION, worked ? Long.toString(GC_INTERVAL_AFTER_LOAD.toMillis()) : "0");
                collecting = worked;
                checked = allocated;
                left = IDLE_POLLS_BEFORE_GC_DISABLED;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
