package io.davit.cel.evaluate;

import io.davit.cel.value.Failure;
import io.davit.cel.value.GoTypes;
import io.davit.cel.value.GrowingList;
import io.davit.cel.value.ListValue;
import io.davit.cel.value.MapValue;
import io.davit.cel.value.PlainMap;

/**
 * A comprehension, to which all list and map macros expand: it iterates over a range while a condition holds, and
 * accumulates a result.
 */
final class Comprehension extends Step {

    private final Step range;
    private final int accumulator;
    private final int variable;
    /** The slot of the second variable, or -1 if there is only one. */
    private final int second;

    private final Step condition;
    private final Step step;
    private final Step result;

    Comprehension(Step range, int accumulator, int variable, int second, Step condition, Step step, Step result) {
        this.range = range;
        this.accumulator = accumulator;
        this.variable = variable;
        this.second = second;
        this.condition = condition;
        this.step = step;
        this.result = result;
    }

    /** Replaces an empty initial list or map with a mutable one. */
    static Object collector(Object initial) {
        if (initial instanceof ListValue list && list.size() == 0) {
            return new GrowingList();
        }
        return initial instanceof MapValue map && map.size() == 0 ? new PlainMap() : initial;
    }

    @Override
    Object eval(Evaluation evaluation) {
        Object iterable = range.eval(evaluation);
        if (iterable instanceof Failure) {
            return iterable;
        }
        evaluation.locals[accumulator] = null;
        switch (iterable) {
            case ListValue list -> {
                for (int i = 0, size = list.size(); i < size; i++) {
                    Object element = list.get(i);
                    boolean more =
                            second < 0 ? iterate(evaluation, element, null) : iterate(evaluation, (long) i, element);
                    if (!more) {
                        break;
                    }
                }
            }
            case MapValue map -> {
                for (Object key : map.keys()) {
                    Object value = second < 0 ? null : map.find(key);
                    if (!iterate(evaluation, key, value)) {
                        break;
                    }
                }
            }
            default -> {
                return new Failure("got '" + GoTypes.of(iterable) + "', expected iterable type");
            }
        }
        Object collected = result.eval(evaluation);
        evaluation.locals[accumulator] = null;
        return collected instanceof GrowingList list ? list.done() : collected;
    }

    /** Runs one iteration, and returns false if the loop condition ends the loop. */
    private boolean iterate(Evaluation evaluation, Object first, @org.jspecify.annotations.Nullable Object other) {
        evaluation.locals[variable] = first;
        if (second >= 0) {
            evaluation.locals[second] = other;
        }
        Object shouldContinue = condition.eval(evaluation);
        if (shouldContinue instanceof Boolean flag && !flag) {
            return false;
        }
        evaluation.locals[accumulator] = step.eval(evaluation);
        return true;
    }
}
