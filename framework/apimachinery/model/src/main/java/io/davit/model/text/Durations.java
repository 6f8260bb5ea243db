package io.davit.model.text;

import io.davit.model.error.Quoted;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations such as {@code 1h30m}, and the lenient syntax of the OpenAPI {@code duration} format.
 *
 * @see <a href="https://pkg.go.dev/time#ParseDuration">The form, which is Go's</a>
 */
public final class Durations {

    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long NANOS_PER_HOUR = 3600 * NANOS_PER_SECOND;
    private static final Map<String, Long> NANOS_BY_UNIT = Map.of(
            "ns",
            1L,
            "us",
            1_000L,
            "µs",
            1_000L,
            "μs",
            1_000L,
            "ms",
            1_000_000L,
            "s",
            NANOS_PER_SECOND,
            "m",
            60 * NANOS_PER_SECOND,
            "h",
            NANOS_PER_HOUR);

    /** The unit names of the lenient syntax. The last name of each unit also matches as a prefix. */
    private static final List<NamedUnit> UNIT_NAMES = List.of(
            new NamedUnit(1L, List.of("ns", "nano")),
            new NamedUnit(1_000L, List.of("us", "µs", "micro")),
            new NamedUnit(1_000_000L, List.of("ms", "milli")),
            new NamedUnit(NANOS_PER_SECOND, List.of("s", "sec")),
            new NamedUnit(60 * NANOS_PER_SECOND, List.of("m", "min")),
            new NamedUnit(NANOS_PER_HOUR, List.of("h", "hr", "hour")),
            new NamedUnit(24 * NANOS_PER_HOUR, List.of("d", "day")),
            new NamedUnit(7 * 24 * NANOS_PER_HOUR, List.of("w", "wk", "week")));

    private static final Pattern NUMBER_AND_UNIT_PATTERN = Pattern.compile("([0-9]++)[\\t\\n\\f\\r ]*+([A-Za-zµ]++)");

    private final String input;
    private final boolean allowsDays;
    private int position;

    private Durations(String input, boolean allowsDays) {
        this.input = input;
        this.allowsDays = allowsDays;
    }

    private record NamedUnit(long nanos, List<String> names) {

        boolean matches(String unit) {
            for (String name : names) {
                if (name.equalsIgnoreCase(unit)) {
                    return true;
                }
            }
            return unit.startsWith(names.getLast());
        }
    }

    /** Parses a Go duration such as {@code 1h30m}, {@code -1.5s} or {@code 0}. Spaces are not allowed. */
    public static Duration parse(String text) throws UnreadableException {
        return new Durations(text, /* allowsDays= */ false).parseDuration();
    }

    /** Like {@link #parse}, with the unit {@code d} for 24 hours, which the Kubernetes API does not accept. */
    public static Duration parseWithDays(String text) throws UnreadableException {
        return new Durations(text, /* allowsDays= */ true).parseDuration();
    }

    /**
     * Parses the {@code duration} format: the syntax of {@link #parse}, or any string that contains a number with a
     * unit, up to weeks and including words. Values beyond 64 bits of nanoseconds wrap around, as in Kubernetes.
     */
    public static Duration parseFreely(String text) throws UnreadableException {
        try {
            return parse(text);
        } catch (UnreadableException strict) {
            return parseWithUnitNames(text);
        }
    }

    private static Duration parseWithUnitNames(String text) throws UnreadableException {
        long nanos = 0;
        boolean found = false;
        Matcher matcher = NUMBER_AND_UNIT_PATTERN.matcher(text);
        while (matcher.find()) {
            long factor = parseLong(matcher.group(1));
            String unit = matcher.group(2).toLowerCase(Locale.ROOT);
            for (NamedUnit word : UNIT_NAMES) {
                if (word.matches(unit)) {
                    found = true;
                    nanos += factor * word.nanos();
                }
            }
        }
        if (!found) {
            throw new UnreadableException("unable to parse " + text + " as duration");
        }
        return Duration.ofNanos(nanos);
    }

    private static long parseLong(String digits) throws UnreadableException {
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException e) {
            throw new UnreadableException("strconv.Atoi: parsing " + Quoted.of(digits) + ": value out of range");
        }
    }

    private Duration parseDuration() throws UnreadableException {
        boolean negative = input.startsWith("-");
        position = negative || input.startsWith("+") ? 1 : 0;
        if (input.substring(position).equals("0")) {
            return Duration.ZERO;
        }
        if (position == input.length()) {
            throw invalidDurationError();
        }
        long sum = 0;
        while (position < input.length()) {
            sum += parseComponent();
            // Compared as unsigned, because only a negative duration can have the magnitude 2^63.
            if (Long.compareUnsigned(sum, Long.MIN_VALUE) > 0) {
                throw invalidDurationError();
            }
        }
        if (sum == Long.MIN_VALUE && !negative) {
            throw invalidDurationError();
        }
        return Duration.ofNanos(negative ? -sum : sum);
    }

    /** Parses one number with its unit, and returns at most 2^63 nanoseconds. */
    private long parseComponent() throws UnreadableException {
        if (!isAtDigit() && input.charAt(position) != '.') {
            throw invalidDurationError();
        }
        int start = position;
        long value = parseInteger();
        int digits = position - start;
        double fraction = 0;
        double scale = 1;
        if (position < input.length() && input.charAt(position) == '.') {
            int point = ++position;
            long read = 0;
            boolean full = false;
            for (; isAtDigit(); position++) {
                // Digits beyond 63 bits of precision are ignored.
                full |= read > (Long.MAX_VALUE - 9) / 10;
                if (!full) {
                    read = read * 10 + input.charAt(position) - '0';
                    scale *= 10;
                }
            }
            fraction = read;
            digits += position - point;
        }
        if (digits == 0) {
            throw invalidDurationError();
        }
        long unit = parseUnit();
        if (Long.compareUnsigned(value, Long.divideUnsigned(Long.MIN_VALUE, unit)) > 0) {
            throw invalidDurationError();
        }
        long nanos = value * unit + (long) (fraction * (unit / scale));
        if (Long.compareUnsigned(nanos, Long.MIN_VALUE) > 0) {
            throw invalidDurationError();
        }
        return nanos;
    }

    /** Parses an unsigned integer of at most 2^63. */
    private long parseInteger() throws UnreadableException {
        long value = 0;
        for (; isAtDigit(); position++) {
            boolean tooLong = Long.compareUnsigned(value, Long.MAX_VALUE / 10) > 0;
            value = value * 10 + input.charAt(position) - '0';
            if (tooLong || Long.compareUnsigned(value, Long.MIN_VALUE) > 0) {
                throw invalidDurationError();
            }
        }
        return value;
    }

    private long parseUnit() throws UnreadableException {
        int start = position;
        while (position < input.length() && input.charAt(position) != '.' && !isAtDigit()) {
            position++;
        }
        if (position == start) {
            throw new UnreadableException("time: missing unit in duration " + Timestamp.quote(input));
        }
        String name = input.substring(start, position);
        if (allowsDays && name.equals("d")) {
            return 24 * NANOS_PER_HOUR;
        }
        Long unit = NANOS_BY_UNIT.get(name);
        if (unit == null) {
            throw new UnreadableException(
                    "time: unknown unit " + Timestamp.quote(name) + " in duration " + Timestamp.quote(input));
        }
        return unit;
    }

    private boolean isAtDigit() {
        return position < input.length() && input.charAt(position) >= '0' && input.charAt(position) <= '9';
    }

    private UnreadableException invalidDurationError() {
        return new UnreadableException("time: invalid duration " + Timestamp.quote(input));
    }
}
