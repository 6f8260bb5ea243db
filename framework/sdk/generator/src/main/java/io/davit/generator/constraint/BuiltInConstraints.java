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
    private static final String EMAIL_PATTERN = "^$|^.+@[^@\\s]+$";

    private static final long UNBOUNDED = Long.MAX_VALUE;

    private BuiltInConstraints() {}

    static Stream<Limit> toLimits(String name, AnnotationAttributes attributes) {
        return switch (name) {
            case "Required", "NotNull" -> Stream.of(new Limit.Required());
            case "NotEmpty" -> Stream.of(new Limit.Required(), new Limit.Size(1, UNBOUNDED));
            case "NotBlank" -> Stream.of(new Limit.Required(), new Limit.RegexMatch("\\S"));
            case "Size" ->
                Stream.of(new Limit.Size(attributes.getLong("min"), normalizeMaxSize(attributes.getLong("max"))));
            case "Min", "DecimalMin" ->
                Stream.of(new Limit.Minimum(attributes.getDecimal("value"), attributes.isTrue("inclusive")));
            case "Max", "DecimalMax" ->
                Stream.of(new Limit.Maximum(attributes.getDecimal("value"), attributes.isTrue("inclusive")));
            case "Positive" -> Stream.of(new Limit.Minimum(BigDecimal.ZERO, false));
            case "PositiveOrZero" -> Stream.of(new Limit.Minimum(BigDecimal.ZERO, true));
            case "Negative" -> Stream.of(new Limit.Maximum(BigDecimal.ZERO, false));
            case "NegativeOrZero" -> Stream.of(new Limit.Maximum(BigDecimal.ZERO, true));
            case "Digits" -> toSymmetricRangeLimits(BigDecimal.TEN.pow((int) attributes.getLong("integer")));
            case "AssertTrue" -> Stream.of(new Limit.BooleanConstant(true));
            case "AssertFalse" -> Stream.of(new Limit.BooleanConstant(false));
            case "Pattern" -> Stream.of(toPatternLimit(attributes));
            case "Email" ->
                Stream.concat(Stream.of(new Limit.RegexMatch(EMAIL_PATTERN)), toOptionalPatternLimit(attributes));
            default -> Stream.empty();
        };
    }

    /** Jakarta Validation uses {@code Integer.MAX_VALUE} for an unbounded size. */
    private static long normalizeMaxSize(long value) {
        return value >= Integer.MAX_VALUE ? UNBOUNDED : value;
    }

    private static Stream<Limit> toSymmetricRangeLimits(BigDecimal exclusiveBound) {
        return Stream.of(new Limit.Minimum(exclusiveBound.negate(), false), new Limit.Maximum(exclusiveBound, false));
    }

    private static Limit toPatternLimit(AnnotationAttributes attributes) {
        return attributes.values().containsKey("regexp")
                ? Re2Pattern.toFullMatchLimit(attributes.getString("regexp"), patternFlags(attributes))
                : new Limit.RegexMatch(attributes.getString("value"));
    }

    private static Stream<Limit> toOptionalPatternLimit(AnnotationAttributes attributes) {
        return attributes.getString("regexp").equals(".*") ? Stream.empty() : Stream.of(toPatternLimit(attributes));
    }

    private static Set<String> patternFlags(AnnotationAttributes attributes) {
        return attributes.values().get("flags") instanceof Object[] flags
                ? Arrays.stream(flags).map(Object::toString).collect(Collectors.toSet())
                : Set.of();
    }
}
