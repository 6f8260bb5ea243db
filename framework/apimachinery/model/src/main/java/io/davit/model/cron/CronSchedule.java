package io.davit.model.cron;

import io.davit.model.text.Durations;
import io.davit.model.text.TimeZones;
import io.davit.model.text.UnreadableException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;

/**
 * A cron schedule with the syntax, semantics and error messages of robfig/cron, the library that Kubernetes uses: five fields, a macro such as
 * {@code @daily}, or {@code @every} with a Go duration. Immutable.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-syntax">Schedule syntax</a>
 */
public abstract sealed class CronSchedule permits CalendarSchedule, IntervalSchedule {

    private static final String EVERY_PREFIX = "@every ";

    CronSchedule() {}

    /**
     * Parses the schedule of a CronJob.
     *
     * @param zone applies unless the schedule has a {@code TZ=} or {@code CRON_TZ=} prefix
     * @throws IllegalArgumentException if the schedule is invalid
     */
    public static CronSchedule parse(String schedule, ZoneId zone) {
        return parse(schedule, zone, false);
    }

    /**
     * Parses a superset of the CronJob syntax: 7 is also Sunday, macros ignore case, and the day fields accept {@code L}, {@code W} and {@code #}
     * as in Quartz. A schedule that {@link #parse} accepts has the same meaning here.
     *
     * @throws IllegalArgumentException if the schedule is invalid
     */
    public static CronSchedule parseExtended(String schedule, ZoneId zone) {
        return parse(schedule, zone, true);
    }

    private static CronSchedule parse(String schedule, ZoneId defaultZone, boolean extended) {
        if (schedule.isEmpty()) {
            throw new IllegalArgumentException("empty spec string");
        }
        String spec = schedule;
        ZoneId zone = defaultZone;
        if (schedule.startsWith("TZ=") || schedule.startsWith("CRON_TZ=")) {
            int end = schedule.contains(" ") ? schedule.indexOf(' ') : schedule.length();
            zone = parseZone(schedule.substring(schedule.indexOf('=') + 1, end));
            spec = schedule.substring(end).strip();
        }
        if (spec.startsWith("@") && extended) {
            spec = spec.toLowerCase(Locale.ROOT);
        }
        if (spec.startsWith(EVERY_PREFIX)) {
            return new IntervalSchedule(parseInterval(spec));
        }
        return new CalendarSchedule(spec.startsWith("@") ? expandMacro(spec) : spec, zone, extended);
    }

    private static ZoneId parseZone(String name) {
        return name.equals("Local")
                ? ZoneId.systemDefault()
                : TimeZones.find(name)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "provided bad location " + name + ": unknown time zone " + name));
    }

    private static Duration parseInterval(String spec) {
        try {
            return Durations.parse(spec.substring(EVERY_PREFIX.length()));
        } catch (UnreadableException e) {
            throw new IllegalArgumentException("failed to parse duration " + spec + ": " + e.message(), e);
        }
    }

    private static String expandMacro(String macro) {
        return switch (macro) {
            case "@yearly", "@annually" -> "0 0 1 1 *";
            case "@monthly" -> "0 0 1 * *";
            case "@weekly" -> "0 0 * * 0";
            case "@daily", "@midnight" -> "0 0 * * *";
            case "@hourly" -> "0 * * * *";
            default -> throw new IllegalArgumentException("unrecognized descriptor: " + macro);
        };
    }

    /** Returns the first scheduled time after the given one, or empty if there is none within five years. */
    public abstract Optional<Instant> after(Instant time);

    /** Returns the most recent scheduled time in {@code (since, now]}. An {@code @every} schedule counts its intervals from {@code since}. */
    public abstract Optional<Instant> latest(Instant since, Instant now);

    /** Returns the first scheduled time after {@code now}. An {@code @every} schedule counts its intervals from {@code since}. */
    public abstract Optional<Instant> next(Instant since, Instant now);

    /** Counts the scheduled times in {@code (from, to]}, up to a limit. */
    public final int count(Instant from, Instant to, int limit) {
        int count = 0;
        Optional<Instant> next = after(from);
        while (count < limit && next.isPresent() && !next.get().isAfter(to)) {
            count++;
            next = after(next.get());
        }
        return count;
    }
}
