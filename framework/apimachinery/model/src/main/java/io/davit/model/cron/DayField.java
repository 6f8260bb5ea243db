package io.davit.model.cron;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The day-of-month or day-of-week field of a cron expression, including the extensions of {@link CronSchedule#parseExtended}. */
record DayField(List<Predicate<LocalDate>> predicates, boolean wildcard) {

    private static final String WEEKDAY_REGEX = "([0-7]|sun|mon|tue|wed|thu|fri|sat)";
    private static final Pattern LAST_DAY_PATTERN = Pattern.compile("l(?:-([0-9]{1,2}))?");
    private static final Pattern NEAREST_WEEKDAY_PATTERN = Pattern.compile("(l|0?[1-9]|[12][0-9]|3[01])w");
    private static final Pattern NTH_WEEKDAY_PATTERN = Pattern.compile(WEEKDAY_REGEX + "(?:l|#([1-5]))");
    private static final Pattern SUNDAY_AS_SEVEN_PATTERN = Pattern.compile(
            "(?:7|7-" + WEEKDAY_REGEX + "|" + WEEKDAY_REGEX + "-7|([1-6]|mon|tue|wed|thu|fri|sat)-sun)(/[0-9]+)?");
    private static final CronField EXTENDED_DAY_OF_WEEK_FIELD = new CronField(0, 7, CronField.DAY_OF_WEEK.names());

    static DayField parseDayOfMonth(String field, boolean extended) {
        return parse(
                field,
                CronField.DAY_OF_MONTH,
                LocalDate::getDayOfMonth,
                element -> extended ? parseDayOfMonthExtension(element) : Optional.empty());
    }

    static DayField parseDayOfWeek(String field, boolean extended) {
        return parse(
                field,
                CronField.DAY_OF_WEEK,
                DayField::dayOfWeek,
                element -> extended ? parseDayOfWeekExtension(element) : Optional.empty());
    }

    boolean matches(LocalDate date) {
        return predicates.stream().anyMatch(element -> element.test(date));
    }

    private static DayField parse(
            String field,
            CronField type,
            ToIntFunction<LocalDate> value,
            Function<String, Optional<Predicate<LocalDate>>> extensions) {
        List<Predicate<LocalDate>> predicates = new ArrayList<>();
        BitSet days = new BitSet();
        boolean wildcard = false;
        for (String element : CronField.splitElements(field)) {
            Optional<Predicate<LocalDate>> extension = extensions.apply(element.toLowerCase(Locale.ROOT));
            if (extension.isPresent()) {
                predicates.add(extension.get());
            } else {
                CronField.Range range = type.parseRange(element);
                days.or(range.values());
                wildcard |= range.wildcard();
            }
        }
        predicates.add(date -> days.get(value.applyAsInt(date)));
        return new DayField(List.copyOf(predicates), wildcard);
    }

    /** {@code L}, {@code L-3}, {@code 15W} and {@code LW}. */
    private static Optional<Predicate<LocalDate>> parseDayOfMonthExtension(String element) {
        Matcher last = LAST_DAY_PATTERN.matcher(element);
        if (last.matches()) {
            int offset = last.group(1) == null ? 0 : Integer.parseInt(last.group(1));
            return Optional.of(date -> date.getDayOfMonth() == date.lengthOfMonth() - offset);
        }
        Matcher nearest = NEAREST_WEEKDAY_PATTERN.matcher(element);
        if (!nearest.matches()) {
            return Optional.empty();
        }
        String day = nearest.group(1);
        return Optional.of(
                date -> isNearestWeekday(date, day.equals("l") ? date.lengthOfMonth() : Integer.parseInt(day)));
    }

    /** The nearest weekday is always in the same month. */
    private static boolean isNearestWeekday(LocalDate date, int day) {
        if (day > date.lengthOfMonth()) {
            return false;
        }
        DayOfWeek weekday = date.withDayOfMonth(day).getDayOfWeek();
        int shift = 0;
        if (weekday == DayOfWeek.SATURDAY) {
            shift = day == 1 ? 2 : -1;
        } else if (weekday == DayOfWeek.SUNDAY) {
            shift = day == date.lengthOfMonth() ? -2 : 1;
        }
        return date.getDayOfMonth() == day + shift;
    }

    /** {@code 5L}, {@code FRI#2}, and ranges in which Sunday is the seventh day. */
    private static Optional<Predicate<LocalDate>> parseDayOfWeekExtension(String element) {
        Matcher nth = NTH_WEEKDAY_PATTERN.matcher(element);
        if (nth.matches()) {
            long weekday = CronField.DAY_OF_WEEK.parseValue(nth.group(1)) % 7;
            int week = nth.group(2) == null ? 0 : Integer.parseInt(nth.group(2));
            return Optional.of(date -> dayOfWeek(date) == weekday
                    && (week == 0
                            ? date.getDayOfMonth() + 7 > date.lengthOfMonth()
                            : (date.getDayOfMonth() + 6) / 7 == week));
        }
        if (!SUNDAY_AS_SEVEN_PATTERN.matcher(element).matches()) {
            return Optional.empty();
        }
        String range = element.replace("-sun", "-7");
        BitSet days = EXTENDED_DAY_OF_WEEK_FIELD.parseValues(range.startsWith("7-") ? "0" + range.substring(1) : range);
        return Optional.of(date ->
                days.get(dayOfWeek(date)) || days.get(date.getDayOfWeek().getValue()));
    }

    private static int dayOfWeek(LocalDate date) {
        return date.getDayOfWeek().getValue() % 7;
    }
}
