package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.model.cron.CronSchedule;
import io.davit.model.text.TimeZones;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A recurring time window. It is open if it has started more recently than it has ended, on the wall clock. A time that
 * daylight saving skips takes effect when the clock jumps over it, and a window that is skipped entirely keeps its
 * length. Within a repeated hour, the window opens at the
 * first occurrence and closes at the second.
 *
 * @param start matches wall-clock times that are expressed in UTC, as does {@code end}
 */
record ScheduleWindow(CronSchedule start, CronSchedule end, ZoneId zone) {

    /** Long enough for a window that opens on a leap day. */
    private static final Duration MAX_CRON_LOOKBACK = Duration.ofDays(4 * 366);

    private static final Pattern ZONE_PREFIX = Pattern.compile("(?:CRON_)?TZ=(\\S+/\\S+) +(.*)");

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
        Matcher start = ZONE_PREFIX.matcher(schedule.start());
        Matcher end = ZONE_PREFIX.matcher(schedule.end());
        if (start.matches() && end.matches() && start.group(1).equals(end.group(1))) {
            return of(new Autoscaler.Schedule(start.group(2), end.group(2), start.group(1), schedule.replicas()));
        }
        if (schedule.start().contains("TZ=") || schedule.end().contains("TZ=")) {
            // These expressions convert to their own time zones, which may differ.
            return new ScheduleWindow(
                    parseCron(schedule.start(), zone), parseCron(schedule.end(), zone), ZoneOffset.UTC);
        }
        return new ScheduleWindow(
                parseCron(schedule.start(), ZoneOffset.UTC), parseCron(schedule.end(), ZoneOffset.UTC), zone);
    }

    private static CronSchedule parseCron(String expression, ZoneId zone) {
        if (expression.toLowerCase(Locale.ROOT).contains("@every")) {
            throw new IllegalArgumentException(
                    "'%s' is an interval, not a time such as '0 8 * * 1-5'".formatted(expression));
        }
        try {
            return CronSchedule.parseExtended(expression, zone);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'%s' is not a cron expression: %s".formatted(expression, e.getMessage()), e);
        }
    }

    boolean isOpen(Instant now) {
        LocalDateTime wallClock = LocalDateTime.ofInstant(now, zone);
        ZoneOffsetTransition repetition = zone.getRules().getTransition(wallClock);
        if (repetition == null) {
            return isOpenAt(wallClock.toInstant(ZoneOffset.UTC)) || replacesSkippedWindow(now);
        }
        return now.isBefore(repetition.getInstant())
                ? isOpenBetween(repetition.getDateTimeAfter(), wallClock)
                : isOpenBetween(wallClock, repetition.getDateTimeBefore().minusNanos(1));
    }

    private boolean replacesSkippedWindow(Instant now) {
        ZoneOffsetTransition jump = zone.getRules().previousTransition(now.plusNanos(1));
        if (jump == null || !jump.isGap() || now.isAfter(jump.getInstant().plus(jump.getDuration()))) {
            return false;
        }
        Instant from = jump.getDateTimeBefore().toInstant(ZoneOffset.UTC);
        Instant to = jump.getDateTimeAfter().toInstant(ZoneOffset.UTC);
        Duration elapsed = Duration.between(jump.getInstant(), now);
        return start.after(from.minusSeconds(1))
                .flatMap(opens -> end.after(opens)
                        .filter(closes ->
                                !closes.isAfter(to) && opens.plus(elapsed).isBefore(closes)))
                .isPresent();
    }

    private boolean isOpenBetween(LocalDateTime from, LocalDateTime to) {
        Instant first = from.toInstant(ZoneOffset.UTC);
        return isOpenAt(first)
                || start.latest(first, to.toInstant(ZoneOffset.UTC))
                        .filter(this::isOpenAt)
                        .isPresent();
    }

    private boolean isOpenAt(Instant wallClock) {
        return start.latest(wallClock.minus(MAX_CRON_LOOKBACK), wallClock)
                .filter(opened -> end.latest(opened, wallClock).isEmpty())
                .filter(opened -> end.latest(opened.minusSeconds(1), opened).isEmpty() || hasOwnEnd(opened))
                .isPresent();
    }

    /** A start that coincides with an end, as at midnight, opens a window if another end comes no later than the next start. */
    private boolean hasOwnEnd(Instant opened) {
        Instant nextStart = start.after(opened).orElse(Instant.MAX);
        return end.after(opened).filter(closes -> !closes.isAfter(nextStart)).isPresent();
    }
}
