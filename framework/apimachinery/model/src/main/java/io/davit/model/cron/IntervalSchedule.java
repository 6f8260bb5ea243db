package io.davit.model.cron;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** An {@code @every} schedule. The interval is truncated to seconds, and is at least one second. */
final class IntervalSchedule extends CronSchedule {

    private final long seconds;

    IntervalSchedule(Duration interval) {
        this.seconds = Math.max(1, interval.toSeconds());
    }

    @Override
    public Optional<Instant> after(Instant time) {
        return Optional.of(occurrence(time, 1));
    }

    @Override
    public Optional<Instant> latest(Instant since, Instant now) {
        long elapsed = elapsedIntervals(since, now);
        return elapsed == 0 ? Optional.empty() : Optional.of(occurrence(since, elapsed));
    }

    @Override
    public Optional<Instant> next(Instant since, Instant now) {
        return Optional.of(occurrence(since, elapsedIntervals(since, now) + 1));
    }

    private long elapsedIntervals(Instant since, Instant now) {
        return Math.max(0, now.getEpochSecond() - since.getEpochSecond()) / seconds;
    }

    private Instant occurrence(Instant since, long number) {
        return Instant.ofEpochSecond(since.getEpochSecond() + number * seconds);
    }
}
