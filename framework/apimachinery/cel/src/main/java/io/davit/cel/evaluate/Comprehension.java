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
    private final int accumulatorSlot;
    private final int variableSlot;
    /** The slot of the second variable, or -1 if there is only one. */
    private final int secondVariableSlot;

    private final Step loopCondition;
    private final Step loopStep;
    private final Step result;

    Comprehension(
            Step range,
            int accumulatorSlot,
            int variableSlot,
            int secondVariableSlot,
            Step loopCondition,
            Step loopStep,
            Step result) {
        this.range = range;
        this.accumulatorSlot = accumulatorSlot;
        this.variableSlot = variableSlot;
        this.secondVariableSlot = secondVariableSlot;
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
        Object iterable = range.eval(evaluation);
        if (iterable instanceof Failure) {
            return iterable;
        }
        evaluation.locals[accumulatorSlot] = null;
        switch (iterable) {
            case ListValue list -> {
                for (int i = 0, size = list.size(); i < size; i++) {
                    Object element = list.get(i);
                    boolean more = secondVariableSlot < 0
                            ? runIteration(evaluation, element, null)
                            : runIteration(evaluation, (long) i, element);
                    if (!more) {
                        break;
                    }
                }
            }
            case MapValue map -> {
                for (Object key : map.keys()) {
                    Object value = secondVariableSlot < 0 ? null : map.find(key);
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
        evaluation.locals[accumulatorSlot] = null;
        return collected instanceof GrowingList list ? list.done() : collected;
    }

    /** Runs one iteration, and returns false if the loop condition ends the loop. */
    private boolean runIteration(
            Evaluation evaluation, Object first, @org.jspecify.annotations.Nullable Object second) {
        evaluation.locals[variableSlot] = first;
        if (secondVariableSlot >= 0) {
            evaluation.locals[secondVariableSlot] = second;
        }
        Object shouldContinue = loopCondition.eval(evaluation);
        if (shouldContinue instanceof Boolean flag && !flag) {
            return false;
        }
        evaluation.locals[accumulatorSlot] = loopStep.eval(evaluation);
        return true;
    }
}
