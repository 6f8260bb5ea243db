package io.davit.hpa.replay;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses the times of a {@link LoadCsvParser}: elapsed times, Unix times and timestamps, which default to UTC. */
final class TimeColumnParser {

    static final String EXPECTED_FORMATS = "a time such as 60, 1772359200 or 2026-01-31 12:00:00";

    private static final Pattern NUMBER_PATTERN = Pattern.compile("\\d{1,19}(?:[.,]\\d+)?(?:[eE]\\+?\\d{1,2})?");
    private static final Pattern ELAPSED_TIME_PATTERN = Pattern.compile("(\\d{1,4}):([0-5]\\d)(?::([0-5]\\d))?");
    private static final Pattern TIMESTAMP_PATTERN = Pattern.compile(
            "(?<first>\\d{4}|\\d{1,2})(?<mark>[-/.])(?<second>\\d{1,2})[-/.](?<third>\\d{4}|\\d{1,2})"
                    + "(?:(?:T|,? +)(?<hour>\\d{1,2}):(?<minute>\\d{2})(?::(?<seconds>\\d{2}(?:[.,]\\d{1,9})?))?"
                    + " ?(?<half>[AP]M)? ?(?:UTC|GMT)?(?<offset>Z|[-+]\\d{2}(?::?\\d{2})?)?)?",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern UNIT_PATTERN =
            Pattern.compile("(?<![a-z])(ms|millis|milliseconds|min|mins|minutes|hours)(?![a-z])");

    /** As seconds, this is beyond the year 5000. As milliseconds, it is in 1973. */
    private static final BigDecimal MAX_EPOCH_SECONDS = new BigDecimal("1e11");

    private static final int MONTHS_PER_YEAR = 12;

    private final BigDecimal secondsPerUnit;
    private final boolean hasDayMonthDates;
    private final boolean hasMonthDayDates;
    private final boolean hasSingleDate;

    TimeColumnParser(String heading, List<String> cells) {
        Matcher unit = UNIT_PATTERN.matcher(heading.toLowerCase(Locale.ROOT));
        this.secondsPerUnit = new BigDecimal(
                switch (unit.find() ? unit.group() : "") {
                    case "ms", "millis", "milliseconds" -> "0.001";
                    case "min", "mins", "minutes" -> "60";
                    case "hours" -> "3600";
                    default -> "1";
                });
        List<Matcher> dates = cells.stream()
                .map(TIMESTAMP_PATTERN::matcher)
                .filter(Matcher::matches)
                .toList();
        this.hasDayMonthDates = dates.stream()
                .anyMatch(date -> date.group("mark").equals(".") || intGroup(date, "first") > MONTHS_PER_YEAR);
        this.hasMonthDayDates = dates.stream().anyMatch(date -> intGroup(date, "second") > MONTHS_PER_YEAR);
        this.hasSingleDate = dates.stream()
                        .map(date -> List.of(intGroup(date, "first"), intGroup(date, "second")))
                        .distinct()
                        .count()
                == 1;
    }

    /** Returns the index of the first cell with a date, or 0 if there is none. */
    static int indexOfTimestamp(List<String> cells) {
        return IntStream.range(0, cells.size())
                .filter(index -> TIMESTAMP_PATTERN.matcher(cells.get(index)).matches())
                .findFirst()
                .orElse(0);
    }

    static boolean isTime(String cell) {
        return Stream.of(NUMBER_PATTERN, ELAPSED_TIME_PATTERN, TIMESTAMP_PATTERN)
                .anyMatch(format -> format.matcher(cell).matches());
    }

    /**
     * @throws IllegalArgumentException if the cell is not a time, or is ambiguous
     */
    Instant parse(String cell) {
        Matcher elapsed = ELAPSED_TIME_PATTERN.matcher(cell);
        Matcher timestamp = TIMESTAMP_PATTERN.matcher(cell);
        try {
            if (NUMBER_PATTERN.matcher(cell).matches()) {
                return parseNumber(new BigDecimal(cell.replace(',', '.')));
            } else if (elapsed.matches()) {
                return Instant.EPOCH.plus(Duration.parse("PT%sH%sM%sS"
                        .formatted(elapsed.group(1), elapsed.group(2), Objects.toString(elapsed.group(3), "0"))));
            } else if (timestamp.matches()) {
                return parseTimestamp(timestamp);
            }
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException("expected " + EXPECTED_FORMATS, e);
        }
        throw new IllegalArgumentException("expected " + EXPECTED_FORMATS);
    }

    private Instant parseNumber(BigDecimal number) {
        BigDecimal seconds = number.multiply(secondsPerUnit);
        BigDecimal resolution = number.ulp().multiply(secondsPerUnit);
        while (seconds.compareTo(MAX_EPOCH_SECONDS) >= 0) {
            seconds = seconds.movePointLeft(3);
            resolution = resolution.movePointLeft(3);
        }
        if (number.scale() < 0 && resolution.compareTo(BigDecimal.valueOf(100)) > 0) {
            throw new IllegalArgumentException("the time has been rounded: export it without scientific notation");
        }
        return Instant.ofEpochMilli(seconds.movePointRight(3).longValue());
    }

    private Instant parseTimestamp(Matcher parts) {
        int hour = intGroup(parts, "hour");
        String half = parts.group("half");
        if (half != null) {
            hour = hour % 12 + (half.equalsIgnoreCase("PM") ? 12 : 0);
        }
        return parseDate(parts)
                .atTime(hour, intGroup(parts, "minute"))
                .plus(Duration.parse("PT" + Objects.toString(parts.group("seconds"), "0") + "S"))
                .toInstant(ZoneOffset.of(
                        Objects.toString(parts.group("offset"), "Z").toUpperCase(Locale.ROOT)));
    }

    /** The order of day and month does not affect the simulation of a single day. */
    private LocalDate parseDate(Matcher parts) {
        int first = intGroup(parts, "first");
        int second = intGroup(parts, "second");
        int third = intGroup(parts, "third");
        if (parts.group("first").length() == 4) {
            return LocalDate.of(first, second, third);
        }
        if (hasDayMonthDates == hasMonthDayDates && !hasSingleDate) {
            throw new IllegalArgumentException("the order of day and month is ambiguous: format dates as 2026-01-31");
        }
        int year = third < 100 ? 2000 + third : third;
        return hasDayMonthDates ? LocalDate.of(year, second, first) : LocalDate.of(year, first, second);
    }

    private static int intGroup(Matcher parts, String group) {
        return Integer.parseInt(Objects.toString(parts.group(group), "0"));
    }
}
