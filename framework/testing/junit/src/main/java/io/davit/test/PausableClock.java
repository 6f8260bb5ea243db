package io.davit.test;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** The system clock, unless it is paused. After a pause it jumps to the system's time. */
final class PausableClock extends Clock {

    private volatile Clock current = Clock.systemUTC();

    void setPaused(boolean paused) {
        current = paused ? Clock.fixed(instant(), ZoneOffset.UTC) : Clock.systemUTC();
    }

    @Override
    public Instant instant() {
        return current.instant();
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return current.withZone(zone);
    }
}
