package io.davit.app;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Has G1 collect when the process has become idle, so that memory goes back to the system. Each collection takes processor time, so there are a few
 * after the start and after other work, and none while nothing happens.
 */
final class IdleCollections {

    private static final String INTERVAL = "G1PeriodicGCInterval";
    private static final String LEAST_FREE = "MinHeapFreeRatio";
    private static final String MOST_FREE = "MaxHeapFreeRatio";
    private static final Duration AFTER_START = Duration.ofSeconds(2);
    private static final Duration AFTER_WORK = Duration.ofSeconds(10);
    private static final Duration START = Duration.ofSeconds(6);
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(5);

    /** After so many checks without work, there has been time to collect. */
    private static final int CHECKS = 9;

    /** Allocating more bytes than this in so many checks is work. */
    private static final long WORK = 32 << 20;

    private IdleCollections() {}

    static void begin() {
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
        jvm.setVMOption(INTERVAL, Long.toString(AFTER_START.toMillis()));
        Thread.sleep(START);
        // The last collections leave hardly any room. Under load that would have G1 look for garbage all the time.
        String room = jvm.getVMOption(MOST_FREE).getValue();
        jvm.setVMOption(MOST_FREE, jvm.getVMOption(LEAST_FREE).getValue());
        Thread.sleep(START);
        jvm.setVMOption(MOST_FREE, room);
        long checked = threads.getTotalThreadAllocatedBytes();
        for (int left = 0; ; left--) {
            long allocated = threads.getTotalThreadAllocatedBytes();
            boolean worked = allocated - checked > WORK;
            if (worked || left == 0) {
                jvm.setVMOption(INTERVAL, worked ? Long.toString(AFTER_WORK.toMillis()) : "0");
                checked = allocated;
                left = CHECKS;
            }
            Thread.sleep(BETWEEN_CHECKS);
        }
    }
}
