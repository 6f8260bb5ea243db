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

    private final Step iterationRange;
    private final int accumulatorIndex;
    private final int variableIndex;
    /** The slot of the second variable, or -1 if there is only one. */
    private final int secondVariableIndex;

    private final Step loopCondition;
    private final Step loopStep;
    private final Step result;

    Comprehension(
            Step iterationRange,
            int accumulatorIndex,
            int variableIndex,
            int secondVariableIndex,
            Step loopCondition,
            Step loopStep,
            Step result) {
        this.iterationRange = iterationRange;
        this.accumulatorIndex = accumulatorIndex;
        this.variableIndex = variableIndex;
        this.secondVariableIndex = secondVariableIndex;
        this.loopCondition = loopCondition;
        this.loopStep = loopStep;
        this.result = result;
    }

    /** Replaces an empty initial list or map with a mutable one. */
    static Object toMutableAccumulator(Object initial) {
        if (initial instanceof ListValue list && list.size() == 0) {
            return new GrowingList();
        }
        return initial instanceof MapValue map && map.size() == 0 ? new PlainMap() : initial;
    }

    @Override
    Object eval(Evaluation evaluation) {
        Object iterable = iterationRange.eval(evaluation);
        if (iterable instanceof Failure) {
            return iterable;
        }
        evaluation.locals[accumulatorIndex] = null;
        switch (iterable) {
            case ListValue list -> {
                for (int i = 0, size = list.size(); i < size; i++) {
                    Object element = list.get(i);
                    boolean more = secondVariableIndex < 0
                            ? runIteration(evaluation, element, null)
                            : runIteration(evaluation, (long) i, element);
                    if (!more) {
                        break;
                    }
                }
            }
            case MapValue map -> {
                for (Object key : map.keys()) {
                    Object value = secondVariableIndex < 0 ? null : map.find(key);
                    if (!runIteration(evaluation, key, value)) {
                        break;
                    }
                }
            }
            default -> {
                return new Failure("got '" + GoTypes.of(iterable) + "', expected iterable type");
            }
        }
        Object collected = result.eval(evaluation);
        evaluation.locals[accumulatorIndex] = null;
        return collected instanceof GrowingList list ? list.done() : collected;
    }

    /** Runs one iteration, and returns false if the loop condition ends the loop. */
    private boolean runIteration(
            Evaluation evaluation, Object first, @org.jspecify.annotations.Nullable Object second) {
        evaluation.locals[variableIndex] = first;
        if (secondVariableIndex >= 0) {
            evaluation.locals[secondVariableIndex] = second;
        }
        Object shouldContinue = loopCondition.eval(evaluation);
        if (shouldContinue instanceof Boolean flag && !flag) {
            return false;
        }
        evaluation.locals[accumulatorIndex] = loopStep.eval(evaluation);
        return true;
    }
}
