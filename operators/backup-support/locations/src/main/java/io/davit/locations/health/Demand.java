package io.davit.locations.health;

import io.davit.model.cron.CronSchedule;
import io.davit.operator.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a schedule demands of its backups.
 *
 * @param schedule empty if it is suspended, invalid or absent
 * @param since when it was created
 * @param running whether a run is in progress, which has until the following one is due
 */
public record Demand(Optional<CronSchedule> schedule, Instant since, boolean running) {

    /** Just after the alerts' threshold of an hour. */
    private static final Duration ALERT_DELAY = Duration.ofSeconds(3_601);

    /** Returns how long ago a backup newer than this one was due, and requeues for when that raises an alert. */
    public Duration overdue(@Nullable Instant lastVerified, Now now) {
        Instant start = lastVerified == null || lastVerified.isBefore(since) ? since : lastVerified;
        Optional<Instant> due =
                schedule.flatMap(times -> running ? times.after(start).flatMap(times::after) : times.after(start));
        due.map(time -> time.plus(ALERT_DELAY)).ifPresent(now::reached);
        return due.filter(now.instant()::isAfter)
                .map(time -> Duration.between(time, now.instant()))
                .orElse(Duration.ZERO);
    }
}
