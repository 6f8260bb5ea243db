package io.davit.cel.evaluate;

import io.davit.cel.library.Function;
import io.davit.cel.library.RunCost;
import io.davit.cel.value.Failure;

/** A function call. The arguments are evaluated first, and an error in any of them is the result. */
final class Call extends Step {

    private final Step[] arguments;
    private final Function.Body body;
    private final RunCost costFunction;
    /**
     * Whether the first failing argument aborts the call, so that later arguments are not evaluated and the call is not
     * charged.
     */
    private final boolean failFast;

    Call(Step[] arguments, Function.Body body, RunCost costFunction, boolean failFast) {
        this.arguments = arguments;
        this.body = body;
        this.costFunction = costFunction;
        this.failFast = failFast;
    }

    @Override
    Object eval(Evaluation evaluation) {
        Object[] values = new Object[arguments.length];
        Object failure = null;
        for (int i = 0; i < values.length; i++) {
            values[i] = arguments[i].eval(evaluation);
            if (failure == null && values[i] instanceof Failure) {
                failure = values[i];
                if (failFast && i < values.length - 1) {
                    return failure;
                }
            }
        }
        Object result = failure != null ? failure : body.call(values);
        evaluation.addCost(costFunction.of(values, result));
        return result;
    }
}
