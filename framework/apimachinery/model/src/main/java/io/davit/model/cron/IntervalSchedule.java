package io.davit.model.cron;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** An {@code @every} schedule. The interval is truncated to seconds, and is at least one second. */
final class IntervalSchedule extends CronSchedule {

    private final long intervalSeconds;

    IntervalSchedule(Duration interval) {
        this.intervalSeconds = Math.max(1, interval.toSeconds());
    }

    @Override
    public Optional<Instant> after(Instant time) {
        return Optional.of(nthOccurrence(time, 1));
    }

    @Override
    public Optional<Instant> latest(Instant since, Instant now) {
        long elapsed = elapsedIntervals(since, now);
        return elapsed == 0 ? Optional.empty() : Optional.of(nthOccurrence(since, elapsed));
    }

    @Override
    public Optional<Instant> next(Instant since, Instant now) {
        return Optional.of(nthOccurrence(since, elapsedIntervals(since, now) + 1));
    }

    private long elapsedIntervals(Instant since, Instant now) {
        return Math.max(0, now.getEpochSecond() - since.getEpochSecond()) / intervalSeconds;
    }

    private Instant nthOccurrence(Instant since, long number) {
        return Instant.ofEpochSecond(since.getEpochSecond() + number * intervalSeconds);
    }
}
