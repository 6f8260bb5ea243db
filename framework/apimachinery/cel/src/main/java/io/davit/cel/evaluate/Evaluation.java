package io.davit.cel.evaluate;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The state of one evaluation: variables, comprehension slots and the accumulated cost. */
final class Evaluation {

    /** Thrown when an evaluation exceeds its cost limit. */
    static final class CostExceeded extends RuntimeException {

        private static final CostExceeded INSTANCE = new CostExceeded();

        private CostExceeded() {
            super("operation cancelled: actual cost limit exceeded", null, false, false);
        }
    }

    private final Function<String, @Nullable Object> variables;
    private final long costLimit;
    private final @Nullable Object[] variableCache;
    final @Nullable Object[] locals;
    private long cost;

    Evaluation(Function<String, @Nullable Object> variables, int globals, int locals, long costLimit) {
        this.variables = variables;
        this.variableCache = new Object[globals];
        this.locals = new Object[locals];
        this.costLimit = costLimit;
    }

    /** Returns the variable's value, which is resolved only once, or null if it is missing. */
    @Nullable
    Object variable(String name, int index) {
        Object value = variableCache[index];
        if (value == null) {
            value = variables.apply(name);
            variableCache[index] = value;
        }
        return value;
    }

    void addCost(long amount) {
        cost += amount;
        // A sum that overflows exceeds every limit.
        if (cost > costLimit || cost < 0) {
            throw CostExceeded.INSTANCE;
        }
    }

    long cost() {
        return cost;
    }
}
