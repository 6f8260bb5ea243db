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
 */
public final class HeapShrinker implements SmartLifecycle {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final String SERIAL_COLLECTOR = "MarkSweepCompact";

    private final boolean enabled;
    private final Runtime runtime = Runtime.getRuntime();
    private final GcPacer pacer = new GcPacer(runtime.totalMemory());
    private Duration cpuTime = Duration.ZERO;
    private volatile @Nullable ScheduledExecutorService timer;

    public HeapShrinker(boolean enabled) {
        this.enabled = enabled;
    }

    @Override
    public void start() {
        if (enabled && usesSerialCollector()) {
            ScheduledExecutorService started = Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("heap-shrinker").factory());
            var unused = started.scheduleWithFixedDelay(
                    this::collectIfDue, INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            timer = started;
        }
    }

    private static boolean usesSerialCollector() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .anyMatch(collector -> collector.getName().equals(SERIAL_COLLECTOR));
    }

    private void collectIfDue() {
        Duration before = cpuTime;
        cpuTime = readCpuTime();
        double cores = (double) cpuTime.minus(before).toMillis() / INTERVAL.toMillis();
        if (pacer.isDue(runtime.totalMemory(), cores, INTERVAL)) {
            runtime.gc();
            // The pause itself would also include the time for which the process was throttled.
            pacer.recordCollection(runtime.totalMemory(), readCpuTime().minus(cpuTime));
        }
    }

    /** Assumes one busy core where the operating system does not report it. */
    private Duration readCpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(cpuTime.plus(INTERVAL));
    }

    @Override
    public void stop() {
        ScheduledExecutorService running = timer;
        timer = null;
        if (running != null) {
            running.shutdownNow();
        }
    }

    @Override
    public boolean isRunning() {
        return timer != null;
    }
}
