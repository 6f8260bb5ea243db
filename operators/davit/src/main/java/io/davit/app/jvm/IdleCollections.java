package io.davit.app.jvm;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Has G1 collect when the process has become idle, so that memory goes back to the system. Each collection takes processor time, so there are a few
 * after the start and after other work, and none while nothing happens. It also tells {@link HeapRoom} how busy the process is.
 */
public final class IdleCollections {

    private static final String INTERVAL = "G1PeriodicGCInterval";
    private static final Duration AFTER_START = Duration.ofSeconds(2);
    private static final Duration AFTER_WORK = Duration.ofSeconds(10);
    private static final Duration START = Duration.ofSeconds(6);
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);

    /** After so many checks without work, there has been time to collect. */
    private static final int CHECKS = 45;

    private static final int CHECKS_AFTER_START = 6;

    /** Allocating more bytes than this in so many checks is work. */
    private static final long WORK = 32 << 20;

    /* By the bytes allocated since the last check, the process is busy, quiet, or in between. */
    private static final long BUSY = 24 << 20;
    private static final long QUIET = 2 << 20;

    private IdleCollections() {}

    public static void begin() {
        Thread.ofPlatform().name("idle-collections").daemon().start(IdleCollections::run);
    }

    private static void run() {
        try {
            Thread.sleep(AFTER_START);
            HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            if (jvm.getVMOption(INTERVAL).getOrigin() == VMOption.Origin.DEFAULT) {
                follow(jvm, ManagementFactory.getPlatformMXBean(ThreadMXBean.class));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IllegalArgumentException e) {
            // This JVM has no such flag.
        }
    }

    private static void follow(HotSpotDiagnosticMXBean jvm, ThreadMXBean threads) throws InterruptedException {
        HeapRoom room = new HeapRoom(jvm);
        OldGarbage garbage = new OldGarbage();
        jvm.setVMOption(INTERVAL, Long.toString(AFTER_START.toMillis()));
        Thread.sleep(START);
        long checked = threads.getTotalThreadAllocatedBytes();
        long lastCheck = checked;
        boolean collecting = true;
        for (int left = CHECKS_AFTER_START; ; left--) {
            long allocated = threads.getTotalThreadAllocatedBytes();
            if (allocated - lastCheck > BUSY) {
                room.forWork();
                garbage.worked();
            } else if (collecting && allocated - lastCheck < QUIET) {
                room.tight();
                long own = threads.getCurrentThreadAllocatedBytes();
                garbage.remove();
                // What that allocates is no work.
                own = threads.getCurrentThreadAllocatedBytes() - own;
                allocated += own;
                checked += own;
            } else {
                room.usual();
            }
            lastCheck = allocated;
            boolean worked = allocated - checked > WORK;
            if (worked || left == 0) {
                jvm.setVMOption(INTERVAL, worked ? Long.toString(AFTER_WORK.toMillis()) : "0");
                collecting = worked;
                checked = allocated;
                left = CHECKS;
            }
            Thread.sleep(BETWEEN_CHECKS);
        }
    }
}
