package io.davit.generator.constraint;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maps the built-in constraints of Jakarta Validation and fabric8 to schema limits by simple name, which means the same
 * in both.
 *
 * <p>A limit is never stricter than its constraint. Constraints that depend on more than the value, such as {@code
 * @Future}, have no limit.
 *
 * @see <a
 *     href="https://jakarta.ee/specifications/bean-validation/3.1/jakarta-validation-spec-3.1#builtinconstraints">Jakarta
 *     Validation, built-in constraints</a>
 */
final class BuiltInConstraints {

    /**
     * The syntax that all validators require of an address; they differ in the details. They accept an empty string.
     */
    private static final String EMAIL = "^$|^.+@[^@\\s]+$";

    private static final long ENDLESS = Long.MAX_VALUE;

    private BuiltInConstraints() {}

    static Stream<Limit> limits(String name, AnnotationAttributes given) {
        return switch (name) {
            case "Required", "NotNull" -> Stream.of(new Limit.Present());
            case "NotEmpty" -> Stream.of(new Limit.Present(), new Limit.Size(1, ENDLESS));
            case "NotBlank" -> Stream.of(new Limit.Present(), new Limit.Matches("\\S"));
            case "Size" -> Stream.of(new Limit.Size(given.number("min"), max(given.number("max"))));
            case "Min", "DecimalMin" -> Stream.of(new Limit.AtLeast(given.decimal("value"), given.is("inclusive")));
            case "Max", "DecimalMax" -> Stream.of(new Limit.AtMost(given.decimal("value"), given.is("inclusive")));
            case "Positive" -> Stream.of(new Limit.AtLeast(BigDecimal.ZERO, false));
            case "PositiveOrZero" -> Stream.of(new Limit.AtLeast(BigDecimal.ZERO, true));
            case "Negative" -> Stream.of(new Limit.AtMost(BigDecimal.ZERO, false));
            case "NegativeOrZero" -> Stream.of(new Limit.AtMost(BigDecimal.ZERO, true));
            case "Digits" -> digits(BigDecimal.TEN.pow((int) given.number("integer")));
            case "AssertTrue" -> Stream.of(new Limit.Equal(true));
            case "AssertFalse" -> Stream.of(new Limit.Equal(false));
            case "Pattern" -> Stream.of(pattern(given));
            case "Email" -> Stream.concat(Stream.of(new Limit.Matches(EMAIL)), furtherPattern(given));
            default -> Stream.empty();
        };
    }

    /** Jakarta Validation uses {@code Integer.MAX_VALUE} for an unbounded size. */
    private static long max(long given) {
        return given >= Integer.MAX_VALUE ? ENDLESS : given;
    }

    private static Stream<Limit> digits(BigDecimal beyond) {
        return Stream.of(new Limit.AtLeast(beyond.negate(), false), new Limit.AtMost(beyond, false));
    }

    private static Limit pattern(AnnotationAttributes given) {
        return given.values().containsKey("regexp")
                ? Re2Pattern.whole(given.text("regexp"), flags(given))
                : new Limit.Matches(given.text("value"));
    }

    private static Stream<Limit> furtherPattern(AnnotationAttributes given) {
        return given.text("regexp").equals(".*") ? Stream.empty() : Stream.of(pattern(given));
    }

    private static Set<String> flags(AnnotationAttributes given) {
        return given.values().get("flags") instanceof Object[] flags
                ? Arrays.stream(flags).map(Object::toString).collect(Collectors.toSet())
                : Set.of();
    }
}
