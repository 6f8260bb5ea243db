package io.davit.operator.runtime.schedule;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/** The operators' clock. Tests can advance it, which immediately fires the timers that become due. */
public final class OperatorClock extends Clock {

    private final Clock baseClock;
    private final Platform platform;
    private final AtomicReference<Duration> offset = new AtomicReference<>(Duration.ZERO);
    private final List<Runnable> advanceListeners = new CopyOnWriteArrayList<>();

    public OperatorClock(Clock baseClock) {
        this(baseClock, Platform.SYSTEM);
    }

    public OperatorClock(Clock baseClock, Platform platform) {
        this.baseClock = baseClock;
        this.platform = platform;
    }

    /** Returns the platform whose timers run at the pace of this clock. They ignore {@link #advance}. */
    public Platform platform() {
        return platform;
    }

    public Instant now() {
        return baseClock.instant().plus(offset.get());
    }

    @Override
    public Instant instant() {
        return now();
    }

    @Override
    public ZoneId getZone() {
        return baseClock.getZone();
    }

    /** Returns the current time in another zone. The two clocks are advanced independently. */
    @Override
    public Clock withZone(ZoneId zone) {
        return Clock.offset(baseClock.withZone(zone), offset.get());
    }

    public void advance(Duration duration) {
        offset.updateAndGet(before -> before.plus(duration));
        advanceListeners.forEach(Runnable::run);
    }

    /** Returns the total time by which the clock has been advanced. */
    public Duration ahead() {
        return Objects.requireNonNull(offset.get());
    }

    /** Adds a listener that runs whenever the clock is advanced. */
    public void onAdvance(Runnable listener) {
        advanceListeners.add(listener);
    }

    /** Removes a listener. */
    public void forget(Runnable listener) {
        advanceListeners.remove(listener);
    }
}
