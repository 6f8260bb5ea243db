package io.davit.model.cron;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * A five-field schedule. It matches the wall clock of its time zone: a time that a daylight saving transition skips does not occur, and a time
 * that a transition repeats occurs twice.
 */
final class CalendarSchedule extends CronSchedule {

    private static final int FIELD_COUNT = 5;
    private static final int SEARCH_YEARS = 5;

    private final ZoneId zone;
    private final BitSet minutes;
    private final BitSet hours;
    private final DayField daysOfMonth;
    private final BitSet months;
    private final DayField daysOfWeek;

    CalendarSchedule(String spec, ZoneId zone, boolean extended) {
        List<String> fields = spec.isBlank() ? List.of() : List.of(spec.strip().split("\\s+"));
        if (fields.size() != FIELD_COUNT) {
            throw new IllegalArgumentException("expected exactly " + FIELD_COUNT + " fields, found " + fields.size()
                    + ": [" + String.join(" ", fields) + "]");
        }
        this.zone = zone;
        this.minutes = CronField.MINUTE.parseValues(fields.get(0));
        this.hours = CronField.HOUR.parseValues(fields.get(1));
        this.daysOfMonth = DayField.parseDayOfMonth(fields.get(2), extended);
        this.months = CronField.MONTH.parseValues(fields.get(3));
        this.daysOfWeek = DayField.parseDayOfWeek(fields.get(4), extended);
    }

    @Override
    public Optional<Instant> after(Instant time) {
        if (minutes.isEmpty() || hours.isEmpty()) {
            return Optional.empty();
        }
        ZonedDateTime candidate =
                time.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60).atZone(zone);
        int lastYear = candidate.getYear() + SEARCH_YEARS;
        while (candidate.getYear() <= lastYear) {
            int minute = hours.get(candidate.getHour()) ? minutes.nextSetBit(candidate.getMinute()) : -1;
            if (!matches(candidate.toLocalDate())) {
                ZonedDateTime tomorrow = candidate.toLocalDate().plusDays(1).atStartOfDay(zone);
                // A transition may set the clock back across midnight.
                candidate = tomorrow.isAfter(candidate) ? tomorrow : candidate.plusMinutes(1);
            } else if (minute == candidate.getMinute()) {
                return Optional.of(candidate.toInstant());
            } else {
                candidate = candidate.plusMinutes((minute < 0 ? 60L : minute) - candidate.getMinute());
            }
        }
        return Optional.empty();
    }

    /** If both day fields are restricted, either may match. */
    private boolean matches(LocalDate date) {
        if (!months.get(date.getMonthValue())) {
            return false;
        }
        return daysOfMonth.wildcard() || daysOfWeek.wildcard()
                ? daysOfMonth.matches(date) && daysOfWeek.matches(date)
                : daysOfMonth.matches(date) || daysOfWeek.matches(date);
    }

    /** Doubles the search window, so that the cost does not depend on how many times were missed. */
    @Override
    public Optional<Instant> latest(Instant since, Instant now) {
        for (Duration window = Duration.ofMinutes(1); ; window = window.multipliedBy(2)) {
            boolean complete = !now.minus(window).isAfter(since);
            Optional<Instant> found = lastBetween(complete ? since : now.minus(window), now);
            if (found.isPresent() || complete) {
                return found;
            }
        }
    }

    private Optional<Instant> lastBetween(Instant from, Instant to) {
        Optional<Instant> last = Optional.empty();
        Optional<Instant> next = after(from);
        while (next.isPresent() && !next.get().isAfter(to)) {
            last = next;
            next = after(next.get());
        }
        return last;
    }

    @Override
    public Optional<Instant> next(Instant since, Instant now) {
        return after(now);
    }
}
