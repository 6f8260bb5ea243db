package io.davit.hpa.replay;

import io.davit.hpa.decision.Sample;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses the values of a {@link LoadCsvParser}: quantities with either decimal separator and optional digit grouping. */
final class LoadValueParser {

    private static final Set<String> MISSING_VALUE_MARKERS =
            Set.of("", "-", "null", "nan", "na", "n/a", "#n/a", "none", "undefined");
    private static final Pattern VALUE_PATTERN = Pattern.compile(
            "\\+?(?<digits>[0-9.,' ’]*[0-9])(?<exponent>[eE][-+]?\\d{1,2})? ?(?:(?<suffix>[numkKMGT]|[KMGT]i)B?)?");
    private static final Pattern DECIMAL_POINT_PATTERN =
            Pattern.compile("(?:\\d*|[1-9]\\d{0,2}(?:[,' ’]\\d{3})+)(?:\\.\\d+)?");
    private static final Pattern DECIMAL_COMMA_PATTERN =
            Pattern.compile("(?:\\d*|[1-9]\\d{0,2}(?:[.' ’]\\d{3})+)(?:,\\d+)?");

    private final char delimiter;

    /** The decimal separators that the file's unambiguous values use. */
    private final Set<Character> decimalSeparators;

    LoadValueParser(char delimiter, List<String> cells) {
        this.delimiter = delimiter;
        this.decimalSeparators = cells.stream()
                .map(VALUE_PATTERN::matcher)
                .filter(Matcher::matches)
                .map(value -> possibleSeparators(value.group("digits")))
                .filter(possible -> possible.size() == 1)
                .map(List::getFirst)
                .collect(Collectors.toSet());
    }

    private static List<Character> possibleSeparators(String digits) {
        return Stream.of('.', ',')
                .filter(separator -> (separator == '.' ? DECIMAL_POINT_PATTERN : DECIMAL_COMMA_PATTERN)
                        .matcher(digits)
                        .matches())
                .toList();
    }

    /**
     * Returns the value in milli-units, or empty if the cell marks a missing value.
     *
     * @throws IllegalArgumentException if the cell is not a quantity, or is ambiguous
     */
    OptionalLong parseMilli(String cell) {
        if (MISSING_VALUE_MARKERS.contains(cell.toLowerCase(Locale.ROOT))) {
            return OptionalLong.empty();
        }
        Matcher value = VALUE_PATTERN.matcher(cell);
        if (!value.matches() || possibleSeparators(value.group("digits")).isEmpty()) {
            throw new IllegalArgumentException("expected a non-negative quantity such as 45, 0.5 or 1500m");
        }
        String digits = value.group("digits");
        String plain = decimalSeparator(digits) == '.'
                ? digits.replaceAll("[^0-9.]", "")
                : digits.replaceAll("[^0-9,]", "").replace(',', '.');
        String amount = new BigDecimal(plain + Objects.toString(value.group("exponent"), "")).toPlainString();
        String suffix = Objects.toString(value.group("suffix"), "");
        return OptionalLong.of(Sample.toMilli(new Quantity(amount, suffix.equals("K") ? "k" : suffix)));
    }

    private char decimalSeparator(String digits) {
        List<Character> possible = possibleSeparators(digits);
        if (possible.size() == 1) {
            return possible.getFirst();
        }
        if (decimalSeparators.size() == 1) {
            return decimalSeparators.iterator().next();
        }
        if (digits.contains(",") || (digits.contains(".") && delimiter == ';')) {
            throw new IllegalArgumentException(
                    "%s may be a fraction or have a thousands separator: export the values without digit grouping, and with other than three decimals"
                            .formatted(digits));
        }
        return '.';
    }
}
