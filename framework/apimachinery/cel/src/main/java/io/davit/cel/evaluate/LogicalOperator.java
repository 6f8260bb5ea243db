package io.davit.cel.evaluate;

import io.davit.cel.value.Failure;
import org.jspecify.annotations.Nullable;

/**
 * {@code ||} and {@code &&}. An operand that determines the result absorbs an error in the other. The operators have no
 * cost.
 */
final class LogicalOperator extends Step {

    private final Step left;
    private final Step right;
    /** The operand value that short-circuits: true for {@code ||}. */
    private final boolean shortCircuitValue;

    LogicalOperator(Step left, Step right, boolean shortCircuitValue) {
        this.left = left;
        this.right = right;
        this.shortCircuitValue = shortCircuitValue;
    }

    @Override
    Object eval(Evaluation evaluation) {
        Object first = left.eval(evaluation);
        if (first instanceof Boolean value && value == shortCircuitValue) {
            return shortCircuitValue;
        }
        Object second = right.eval(evaluation);
        if (second instanceof Boolean value && value == shortCircuitValue) {
            return shortCircuitValue;
        }
        Failure failure = toFailure(first);
        if (failure == null) {
            failure = toFailure(second);
        }
        return failure == null ? (Object) !shortCircuitValue : failure;
    }

    private static @Nullable Failure toFailure(Object value) {
        return value instanceof Boolean ? null : value instanceof Failure failure ? failure : Failure.NO_SUCH_OVERLOAD;
    }
}
