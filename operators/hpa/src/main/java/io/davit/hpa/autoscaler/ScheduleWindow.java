package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.model.cron.CronSchedule;
import io.davit.model.text.TimeZones;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;

/** A recurring time window. It is open if it has started more recently than it has ended. */
record ScheduleWindow(CronSchedule start, CronSchedule end) {

    /** Long enough for a window that opens on a leap day. */
    private static final Duration LOOKBACK = Duration.ofDays(4 * 366);

    /**
     * @throws IllegalArgumentException if the schedule is invalid
     */
    static ScheduleWindow of(Autoscaler.Schedule schedule) {
        ZoneId zone = TimeZones.find(schedule.timeZone())
                .orElseThrow(() -> new IllegalArgumentException(
                        "unknown time zone '%s': use a name such as Europe/Berlin".formatted(schedule.timeZone())));
        if (schedule.start().equals(schedule.end())) {
            throw new IllegalArgumentException("start and end must differ");
        }
        return new ScheduleWindow(parse(schedule.start(), zone), parse(schedule.end(), zone));
    }

    private static CronSchedule parse(String text, ZoneId zone) {
        if (text.toLowerCase(Locale.ROOT).contains("@every")) {
            throw new IllegalArgumentException("'%s' is an interval, not a time such as '0 8 * * 1-5'".formatted(text));
        }
        try {
            return CronSchedule.parseExtended(text, zone);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'%s' is not a cron expression: %s".formatted(text, e.getMessage()), e);
        }
    }

    boolean isOpen(Instant now) {
        return start.latest(now.minus(LOOKBACK), now)
                .filter(opened -> end.latest(opened.minusSeconds(1), now).isEmpty())
                .isPresent();
    }
}
