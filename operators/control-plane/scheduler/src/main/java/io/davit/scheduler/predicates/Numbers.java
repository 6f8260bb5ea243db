package io.davit.scheduler.predicates;

import java.util.function.IntPredicate;

/** Compares integers in label and taint values. */
final class Numbers {

    private Numbers() {}

    /** Returns whether both strings are integers and their comparison satisfies the predicate. */
    static boolean compare(String left, String right, IntPredicate holds) {
        try {
            return holds.test(Long.compare(Long.parseLong(left), Long.parseLong(right)));
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
