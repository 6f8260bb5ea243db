package io.davit.model.internal;

import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Adds carrier threads while all of them are blocked, so that virtual threads cannot deadlock for lack of one.
 *
 * <p>A virtual thread is pinned to its carrier while the JVM loads or initializes a class for it. Since Java 24, one
 * that is not pinned gives up its carrier even while it holds a monitor, such as that of a nested jar. If pinned threads
 * then wait for that monitor on all carriers, its holder never runs again. No number of carriers rules that out.
 *
 * <p>The application's class loader may be part of the deadlock. The watchdog's thread therefore uses no other class of
 * the application, and does not log.
 *
 * @see <a href="https://openjdk.org/jeps/491">JEP 491</a>
 * @see <a href="https://github.com/spring-projects/spring-boot/issues/51463">Spring Boot issue 51463</a>
 */
public final class CarrierWatchdog {

    private static final AtomicBoolean STARTED = new AtomicBoolean();
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Carriers that use more CPU time in an interval are busy, and more of them would not help. */
    private static final Duration IDLE_CPU_TIME = Duration.ofMillis(20);

    private static final int MAX_CARRIERS = 4096;
    private static final int MAX_SUBMISSIONS = 10_000;

    private CarrierWatchdog() {}

    /** Starts the watchdog unless it is running. It lasts as long as the JVM. */
    public static void start() {
        if (Runtime.version().feature() >= 24 && STARTED.compareAndSet(false, true)) {
            Thread thread =
                    Thread.ofPlatform().name("carrier-watchdog").daemon().unstarted(CarrierWatchdog::watch);
            thread.setContextClassLoader(null);
            thread.start();
        }
    }

    private static void watch() {
        try {
            while (true) {
                Thread.sleep(INTERVAL);
                if (!isSchedulerResponsive()) {
                    addCarriersWhileBlocked();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            log(Level.DEBUG, "This runtime cannot add carrier threads: ".concat(e.toString()));
        }
    }

    private static boolean isSchedulerResponsive() throws InterruptedException {
        return Thread.startVirtualThread(() -> {}).join(INTERVAL);
    }

    private static void addCarriersWhileBlocked() throws InterruptedException, ReflectiveOperationException {
        int configured = scheduler("getParallelism");
        long cpuTime = carrierCpuTime();
        while (!isSchedulerResponsive()) {
            if (carrierCpuTime() - cpuTime < IDLE_CPU_TIME.toNanos()) {
                doubleCarriers();
            }
            cpuTime = carrierCpuTime();
        }
        if (scheduler("getParallelism") != configured) {
            setParallelism(configured);
            log(Level.INFO, "Pinned virtual threads had blocked all carrier threads, so more were added for a moment");
        }
    }

    /** The scheduler adds a carrier only when a thread is submitted, and rarely if its queue is not empty. */
    private static void doubleCarriers() throws ReflectiveOperationException {
        int blocked = scheduler("getMountedVirtualThreadCount");
        if (blocked == 0 || blocked >= MAX_CARRIERS) {
            return;
        }
        setParallelism(2 * blocked);
        Thread first = Thread.startVirtualThread(() -> {});
        for (int i = 0;
                i < MAX_SUBMISSIONS && first.isAlive() && scheduler("getMountedVirtualThreadCount") <= blocked;
                i++) {
            Thread.startVirtualThread(() -> {});
        }
    }

    private static long carrierCpuTime() {
        long nanos = 0;
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getClass().getName().equals("jdk.internal.misc.CarrierThread")) {
                nanos += Math.max(0, ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()));
            }
        }
        return nanos;
    }

    private static int scheduler(String getter) throws ReflectiveOperationException {
        var type = schedulerType();
        return (int) type.getMethod(getter).invoke(ManagementFactory.getPlatformMXBean(type));
    }

    private static void setParallelism(int carriers) throws ReflectiveOperationException {
        var type = schedulerType();
        type.getMethod("setParallelism", int.class).invoke(ManagementFactory.getPlatformMXBean(type), carriers);
    }

    /** Java 21 lacks this interface. */
    private static Class<? extends PlatformManagedObject> schedulerType() throws ClassNotFoundException {
        return Class.forName("jdk.management.VirtualThreadSchedulerMXBean", true, null)
                .asSubclass(PlatformManagedObject.class);
    }

    private static void log(Level level, String message) {
        Thread.startVirtualThread(
                () -> System.getLogger(CarrierWatchdog.class.getName()).log(level, message));
    }
}
