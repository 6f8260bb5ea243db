package io.davit.operator.runtime.heap;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Requests a full GC when the heap has grown, so that the JVM returns unused memory to the operating system.
 *
 * <p>The serial collector, which the JVM selects in a small container, expands the old generation up to its maximum before
 * it collects it. Any operator would eventually occupy its whole heap. Other collectors are left alone.
 *
 * <p>G1 can collect periodically, but needs more native memory and CPU time.
 */
public final class HeapShrinker implements SmartLifecycle {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final String SERIAL_COLLECTOR_NAME = "MarkSweepCompact";

    private final boolean enabled;
    private final Runtime runtime = Runtime.getRuntime();
    private final GcPacer pacer = new GcPacer(runtime.totalMemory());
    private Duration lastCpuTime = Duration.ZERO;
    private volatile @Nullable ScheduledExecutorService scheduler;

    public HeapShrinker(boolean enabled) {
        this.enabled = enabled;
    }

    @Override
    public void start() {
        if (enabled && usesSerialCollector()) {
            ScheduledExecutorService started = Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("heap-shrinker").factory());
            var unused = started.scheduleWithFixedDelay(
                    this::collectIfDue, CHECK_INTERVAL.toMillis(), CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            scheduler = started;
        }
    }

    private static boolean usesSerialCollector() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .anyMatch(collector -> collector.getName().equals(SERIAL_COLLECTOR_NAME));
    }

    private void collectIfDue() {
        Duration before = lastCpuTime;
        lastCpuTime = readCpuTime();
        double cores = (double) lastCpuTime.minus(before).toMillis() / CHECK_INTERVAL.toMillis();
        if (pacer.isCollectionDue(runtime.totalMemory(), cores, CHECK_INTERVAL)) {
            runtime.gc();
            // The pause itself would also include the time for which the process was throttled.
            pacer.recordCollection(runtime.totalMemory(), readCpuTime().minus(lastCpuTime));
        }
    }

    /** Assumes one busy core where the operating system does not report it. */
    private Duration readCpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(lastCpuTime.plus(CHECK_INTERVAL));
    }

    @Override
    public void stop() {
        ScheduledExecutorService running = scheduler;
        scheduler = null;
        if (running != null) {
            running.shutdownNow();
        }
    }

    @Override
    public boolean isRunning() {
        return scheduler != null;
    }
}
