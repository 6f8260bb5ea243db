package io.davit.operator.runtime.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.springframework.scheduling.support.CronExpression;

/**
 * The times of a CronJob's schedule, and of whatever else has one.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-syntax">Schedule syntax</a>
 */
public final class CronSchedule {

    private static final String EVERY = "@every ";
    private static final Duration LONGEST = Duration.ofDays(366 * 5L);

    /** More than one where both the day of the month and that of the week are given: either will do. */
    private final List<CronExpression> expressions;

    private final Duration interval;
    private final ZoneId zone;

    private CronSchedule(List<CronExpression> expressions, Duration interval, ZoneId zone) {
        this.expressions = expressions;
        this.interval = interval;
        this.zone = zone;
    }

    /** @throws IllegalArgumentException if the text is no schedule */
    public static CronSchedule parse(String text, ZoneId zone) {
        if (text.startsWith(EVERY)) {
            String time = text.substring(EVERY.length()).toUpperCase(Locale.ROOT);
            return new CronSchedule(List.of(), Duration.parse("PT" + time), zone);
        }
        if (text.startsWith("@")) {
            return new CronSchedule(List.of(CronExpression.parse(text)), Duration.ZERO, zone);
        }
        String[] fields = text.strip().split("\\s+");
        if (fields.length != 5) {
            throw new IllegalArgumentException(
                    "expected exactly 5 fields, found " + fields.length + ": " + Arrays.toString(fields));
        }
        boolean either = isGiven(fields[2]) && isGiven(fields[4]);
        return new CronSchedule(
                either
                        ? List.of(expression(fields, fields[2], "*"), expression(fields, "*", fields[4]))
                        : List.of(expression(fields, fields[2], fields[4])),
                Duration.ZERO,
                zone);
    }

    private static boolean isGiven(String field) {
        return !field.equals("*") && !field.equals("?");
    }

    private static CronExpression expression(String[] fields, String day, String weekday) {
        return CronExpression.parse(String.join(" ", "0", fields[0], fields[1], day, fields[3], weekday));
    }

    /** The next time after this one; empty if there is none. */
    public Optional<Instant> after(Instant time) {
        if (!interval.isZero()) {
            return Optional.of(time.plus(interval));
        }
        ZonedDateTime local = time.atZone(zone);
        return expressions.stream()
                .map(expression -> expression.next(local))
                .filter(Objects::nonNull)
                .map(ZonedDateTime::toInstant)
                .min(Comparator.naturalOrder());
    }

    /** The last time up to now, but after the earliest. Looks back step by step, so that a long pause does not take long. */
    public Optional<Instant> latest(Instant earliest, Instant now) {
        for (Duration back = Duration.ofMinutes(1); ; back = back.multipliedBy(2)) {
            boolean all = back.compareTo(LONGEST) > 0 || !now.minus(back).isAfter(earliest);
            Optional<Instant> found = last(all ? earliest : now.minus(back), now);
            if (found.isPresent() || all) {
                return found;
            }
        }
    }

    private Optional<Instant> last(Instant from, Instant now) {
        Optional<Instant> last = Optional.empty();
        Optional<Instant> next = after(from);
        while (next.isPresent() && !next.get().isAfter(now)) {
            last = next;
            next = after(next.get());
        }
        return last;
    }

    /** Whether there are more than so many times between these. */
    public boolean hasMoreThan(int count, Instant from, Instant to) {
        return count(from, to, count + 1) > count;
    }

    /** How many times there are after the first and up to the second, but no more than this. */
    public int count(Instant from, Instant to, int most) {
        int count = 0;
        Optional<Instant> next = after(from);
        while (count < most && next.filter(time -> !time.isAfter(to)).isPresent()) {
            count++;
            next = after(next.get());
        }
        return count;
    }
}
