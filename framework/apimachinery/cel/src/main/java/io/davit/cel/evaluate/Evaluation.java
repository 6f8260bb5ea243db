package io.davit.cel.evaluate;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The state of one evaluation: variables, comprehension slots and the accumulated cost. */
final class Evaluation {

    /** Thrown when an evaluation exceeds its cost limit. */
    static final class CostExceededException extends RuntimeException {

        private static final CostExceededException INSTANCE = new CostExceededException();

        private CostExceededException() {
            super("operation cancelled: actual cost limit exceeded", null, false, false);
        }
    }

    private final Function<String, @Nullable Object> variableResolver;
    private final long costLimit;
    private final @Nullable Object[] variableCache;
    final @Nullable Object[] locals;
    private long cost;

    Evaluation(Function<String, @Nullable Object> variableResolver, int globals, int locals, long costLimit) {
        this.variableResolver = variableResolver;
        this.variableCache = new Object[globals];
        this.locals = new Object[locals];
        this.costLimit = costLimit;
    }

    /** Returns the variable's value, which is resolved only once, or null if it is missing. */
    @Nullable
    Object resolveVariable(String name, int index) {
        Object value = variableCache[index];
        if (value == null) {
            value = variableResolver.apply(name);
            variableCache[index] = value;
        }
        return value;
    }

    void addCost(long amount) {
        cost += amount;
        // A sum that overflows exceeds every limit.
        if (cost > costLimit || cost < 0) {
            throw CostExceededException.INSTANCE;
        }
    }

    long cost() {
        return cost;
    }
}
