package io.davit.model.cron;

import io.davit.model.json.Json;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Parses one field of a cron expression: a comma-separated list of ranges, each with an optional step.
 *
 * @param names of the values from {@code min} upward
 */
record CronField(int min, int max, List<String> names) {

    static final CronField MINUTE = new CronField(0, 59, List.of());
    static final CronField HOUR = new CronField(0, 23, List.of());
    static final CronField DAY_OF_MONTH = new CronField(1, 31, List.of());
    static final CronField MONTH = new CronField(
            1, 12, List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"));
    static final CronField DAY_OF_WEEK = new CronField(0, 6, List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat"));

    /** @param wildcard whether it is {@code *} or {@code ?} with a step of 1 */
    record Range(BitSet values, boolean wildcard) {}

    static List<String> splitElements(String field) {
        return Stream.of(field.split(",", -1)).filter(each -> !each.isEmpty()).toList();
    }

    BitSet parseValues(String field) {
        BitSet values = new BitSet();
        splitElements(field).forEach(element -> values.or(parseRange(element).values()));
        return values;
    }

    Range parseRange(String expression) {
        String[] rangeAndStep = expression.split("/", -1);
        String[] bounds = rangeAndStep[0].split("-", -1);
        boolean matchesAll = bounds[0].equals("*") || bounds[0].equals("?");
        long start = matchesAll ? min : parseValue(bounds[0]);
        if (!matchesAll && bounds.length > 2) {
            throw new IllegalArgumentException("too many hyphens: " + expression);
        }
        long end = matchesAll ? max : bounds.length == 2 ? parseValue(bounds[1]) : start;
        if (rangeAndStep.length > 2) {
            throw new IllegalArgumentException("too many slashes: " + expression);
        }
        long step = 1;
        if (rangeAndStep.length == 2) {
            step = parseNumber(rangeAndStep[1]);
            end = bounds.length == 1 ? max : end;
        }
        validateRange(expression, start, end, step);
        BitSet values = new BitSet();
        for (long value = start; value <= end; value += Math.min(step, max + 1L)) {
            values.set((int) value);
        }
        return new Range(values, matchesAll && step == 1);
    }

    private void validateRange(String expression, long start, long end, long step) {
        String problem;
        if (start < min) {
            problem = "beginning of range (" + start + ") below minimum (" + min + ")";
        } else if (end > max) {
            problem = "end of range (" + end + ") above maximum (" + max + ")";
        } else if (start > end) {
            problem = "beginning of range (" + start + ") beyond end of range (" + end + ")";
        } else if (step == 0) {
            problem = "step of range should be a positive number";
        } else {
            return;
        }
        throw new IllegalArgumentException(problem + ": " + expression);
    }

    long parseValue(String expression) {
        int index = names.indexOf(expression.toLowerCase(Locale.ROOT));
        return index < 0 ? parseNumber(expression) : (long) min + index;
    }

    private static long parseNumber(String expression) {
        if (!expression.matches("[-+]?[0-9]+")) {
            throw invalidIntegerError(expression, "invalid syntax");
        }
        long number;
        try {
            number = Long.parseLong(expression);
        } catch (NumberFormatException e) {
            throw invalidIntegerError(expression, "value out of range");
        }
        if (number < 0) {
            throw new IllegalArgumentException("negative number (" + number + ") not allowed: " + expression);
        }
        return number;
    }

    private static IllegalArgumentException invalidIntegerError(String expression, String reason) {
        return new IllegalArgumentException("failed to parse int from " + expression + ": strconv.Atoi: parsing "
                + Json.quote(expression) + ": " + reason);
    }
}
