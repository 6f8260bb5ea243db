package io.davit.operator.runtime.match;

import java.util.function.IntPredicate;

/** Whole numbers in the values of labels and taints. */
final class Numbers {

    private Numbers() {}

    /** Whether both texts are whole numbers that compare like this. */
    static boolean compare(String left, String right, IntPredicate holds) {
        try {
            return holds.test(Long.compare(Long.parseLong(left), Long.parseLong(right)));
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
