package io.davit.app;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Has G1 collect while the process is idle, so that memory goes back to the system: soon after the start, which leaves much garbage, and rarely from then on,
 * since each collection takes processor time.
 */
final class IdleCollections {

    private static final String INTERVAL = "G1PeriodicGCInterval";
    private static final Duration AFTER_START = Duration.ofSeconds(2);
    private static final Duration START = Duration.ofSeconds(15);
    private static final Duration LATER = Duration.ofSeconds(30);

    private IdleCollections() {}

    static void begin() {
        Thread.ofPlatform().name("idle-collections").daemon().start(IdleCollections::run);
    }

    private static void run() {
        try {
            Thread.sleep(AFTER_START);
            HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            if (jvm.getVMOption(INTERVAL).getOrigin() == VMOption.Origin.DEFAULT) {
                jvm.setVMOption(INTERVAL, Long.toString(AFTER_START.toMillis()));
                Thread.sleep(START);
                jvm.setVMOption(INTERVAL, Long.toString(LATER.toMillis()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IllegalArgumentException e) {
            // This JVM has no such flag.
        }
    }
}
