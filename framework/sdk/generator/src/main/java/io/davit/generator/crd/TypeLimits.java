package io.davit.generator.crd;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Ranges and patterns that reject values which a Java type cannot represent.
 *
 * <p>A format is not enough: Kubernetes 1.34 does not validate {@code int32}, and {@code duration} accepts any string
 * that contains a number with a unit.
 */
public final class TypeLimits {

    private static final String DIGITS_PATTERN = "[0-9]{1,12}";
    private static final String GO_DURATION_UNIT_PATTERN = "(ns|us|µs|μs|ms|s|m|h)";
    private static final String EXTENDED_DURATION_UNIT_PATTERN =
            "(ns|us|µs|ms|s|m|h|hr|d|w|wk|(nano|micro|milli)(second)?s?|(sec|second|min|minute|hour|day|week)s?)";

    /**
     * Go syntax ({@code 1h30m}), extended with days, weeks and words ({@code 2 days}), or ISO 8601 ({@code PT1H30M}).
     */
    static final String DURATION_PATTERN = "^(0|[-+]?((N(\\.[0-9]{0,9})?|\\.[0-9]{1,9})%s){1,8}|(N ?%s ?){1,8}"
                    .replace("N", DIGITS_PATTERN)
                    .formatted(GO_DURATION_UNIT_PATTERN, EXTENDED_DURATION_UNIT_PATTERN)
            + "|[-+]?[Pp]([-+]?N[Dd])?([Tt]([-+]?N[Hh])?([-+]?N[Mm])?([-+]?N([.,][0-9]{1,9})?[Ss])?)?)$"
                    .replace("N", DIGITS_PATTERN);

    private static final String MONTH_DAY_PATTERN =
            "((0[1-9]|1[0-2])-(0[1-9]|1[0-9]|2[0-8])|(0[13-9]|1[0-2])-(29|30)|(0[13578]|1[02])-31)";
    private static final String LEAP_YEAR_PATTERN =
            "([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)";
    private static final String DATE_PATTERN = "([0-9]{4}-" + MONTH_DAY_PATTERN + "|" + LEAP_YEAR_PATTERN + "-02-29)";
    private static final String TIME_PATTERN = "([01][0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9](\\.[0-9]{1,9})?)?";
    private static final String OFFSET_PATTERN = "(Z|[-+]((0[0-9]|1[0-7]):[0-5][0-9]|18:00))";
    private static final String CHARACTER_PATTERN = "^[\\x{0}-\\x{FFFF}]$";

    private static final Map<Class<?>, String> PATTERNS_BY_TYPE = Map.ofEntries(
            Map.entry(Duration.class, DURATION_PATTERN),
            Map.entry(LocalTime.class, "^" + TIME_PATTERN + "$"),
            Map.entry(LocalDateTime.class, "^" + DATE_PATTERN + "T" + TIME_PATTERN + "Z?$"),
            Map.entry(OffsetTime.class, "^" + TIME_PATTERN + OFFSET_PATTERN + "$"),
            Map.entry(ZoneOffset.class, "^" + OFFSET_PATTERN + "$"),
            Map.entry(Year.class, "^[0-9]{4}$"),
            Map.entry(YearMonth.class, "^[0-9]{4}-(0[1-9]|1[0-2])$"),
            Map.entry(MonthDay.class, "^--(" + MONTH_DAY_PATTERN + "|02-29)$"),
            // At least one part follows the P.
            Map.entry(Period.class, "^-?P(NY(NM)?(NW)?(ND)?|NM(NW)?(ND)?|NW(ND)?|ND)$".replace("N", "-?[0-9]{1,8}")),
            Map.entry(UUID.class, "^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$"),
            Map.entry(char.class, CHARACTER_PATTERN),
            Map.entry(Character.class, CHARACTER_PATTERN));

    private record Range(double minimum, double maximum) {}

    private static final Range BYTE_RANGE = new Range(Byte.MIN_VALUE, Byte.MAX_VALUE);
    private static final Range SHORT_RANGE = new Range(Short.MIN_VALUE, Short.MAX_VALUE);
    private static final Range INT_RANGE = new Range(Integer.MIN_VALUE, Integer.MAX_VALUE);
    private static final Range FLOAT_RANGE = new Range(-Float.MAX_VALUE, Float.MAX_VALUE);

    private static final Map<Class<?>, Range> RANGES_BY_TYPE = Map.of(
            byte.class, BYTE_RANGE,
            Byte.class, BYTE_RANGE,
            short.class, SHORT_RANGE,
            Short.class, SHORT_RANGE,
            int.class, INT_RANGE,
            Integer.class, INT_RANGE,
            float.class, FLOAT_RANGE,
            Float.class, FLOAT_RANGE);

    private TypeLimits() {}

    /**
     * Returns whether the pattern is implied by a Java type. Adding such a pattern rejects no value that an operator
     * could read.
     */
    public static boolean isImpliedByType(String pattern) {
        return PATTERNS_BY_TYPE.containsValue(pattern);
    }

    /** Returns whether the minimum or maximum is implied by a Java type. */
    public static boolean isImpliedByType(double bound) {
        return bound == INT_RANGE.minimum() || bound == INT_RANGE.maximum() || Math.abs(bound) == FLOAT_RANGE.maximum();
    }

    static Optional<String> findPattern(Class<?> type) {
        return Optional.ofNullable(PATTERNS_BY_TYPE.get(type));
    }

    /** Sets the range of a numeric type on the schema if it is narrower than the API server's 64 bits. */
    static JSONSchemaProps withRangeOf(Class<?> type, JSONSchemaProps schema) {
        Range range = RANGES_BY_TYPE.get(type);
        if (range != null) {
            schema.setMinimum(range.minimum());
            schema.setMaximum(range.maximum());
        }
        return schema;
    }
}
