package io.davit.generator.constraint;

import java.math.BigDecimal;

/** One thing that a constraint asks of a value. */
sealed interface Limit {

    /** The value must be there. */
    record Present() implements Limit {}

    /** The length of a text, or the number of elements or entries. */
    record Size(long min, long max) implements Limit {}

    record AtLeast(BigDecimal value, boolean inclusive) implements Limit {}

    record AtMost(BigDecimal value, boolean inclusive) implements Limit {}

    record Equal(boolean value) implements Limit {}

    /** @param expression in the server's syntax, RE2; it may match a part of the text */
    record Matches(String expression) implements Limit {}

    /** @param why the server cannot check it */
    record Unchecked(String why) implements Limit {}
}
