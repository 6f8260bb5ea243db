package io.davit.generator.constraint;

import java.math.BigDecimal;

/** A single requirement that a constraint places on a value. */
sealed interface Limit {

    /** The value is required. */
    record Required() implements Limit {}

    /** The length of a string, or the number of elements or entries. */
    record Size(long min, long max) implements Limit {}

    record Minimum(BigDecimal value, boolean inclusive) implements Limit {}

    record Maximum(BigDecimal value, boolean inclusive) implements Limit {}

    record BooleanConstant(boolean value) implements Limit {}

    /**
     * @param expression an unanchored regular expression in RE2 syntax
     */
    record RegexMatch(String expression) implements Limit {}

    /**
     * @param reason the reason why the API server cannot enforce it
     */
    record Unenforceable(String reason) implements Limit {}
}
