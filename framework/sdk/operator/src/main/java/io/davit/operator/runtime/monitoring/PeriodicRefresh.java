package io.davit.operator.runtime.monitoring;

import io.davit.operator.runtime.schedule.OperatorClock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Repeats a task for as long as it has work, and also when a test advances the clock. It has no thread of its own. */
final class PeriodicRefresh implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final OperatorClock clock;
    private final BooleanSupplier task;
    private final Runnable onAdvance = this::run;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final AtomicBoolean listening = new AtomicBoolean();
    private volatile boolean closed;

    /** @param task returns whether it must run again */
    PeriodicRefresh(OperatorClock clock, BooleanSupplier task) {
        this.clock = clock;
        this.task = task;
    }

    /** Schedules a run, unless one is scheduled. */
    void request() {
        if (closed || !scheduled.compareAndSet(false, true)) {
            return;
        }
        if (listening.compareAndSet(false, true)) {
            clock.onAdvance(onAdvance);
        }
        var unused = clock.platform().schedule("refresh", INTERVAL, () -> {
            scheduled.set(false);
            run();
        });
    }

    private void run() {
        boolean again = true;
        try {
            again = !closed && task.getAsBoolean();
        } finally {
            if (again) {
                request();
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        clock.forget(onAdvance);
    }
}
