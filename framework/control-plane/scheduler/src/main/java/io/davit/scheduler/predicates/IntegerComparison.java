package io.davit.scheduler.predicates;

import java.util.function.IntPredicate;

/** Compares integers in label and taint values. */
final class IntegerComparison {

    private IntegerComparison() {}

    /** Returns whether both strings are integers and their comparison satisfies the predicate. */
    static boolean matchesComparison(String left, String right, IntPredicate predicate) {
        try {
            return predicate.test(Long.compare(Long.parseLong(left), Long.parseLong(right)));
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
