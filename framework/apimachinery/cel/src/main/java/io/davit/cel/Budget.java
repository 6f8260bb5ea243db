package io.davit.cel;

/**
 * The runtime cost budget: a limit per evaluation, and a total for all evaluations that share it. Not thread-safe.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/cel/#runtime-cost-budget">Runtime cost budget</a>
 */
public final class Budget {

    public static final long PER_CALL = 1_000_000;
    public static final long PER_OBJECT = 10_000_000;
    public static final long MATCH_CONDITIONS = 2_500_000;

    private final long perCallLimit;
    private long remaining;

    private Budget(long total, long perCallLimit) {
        this.remaining = total;
        this.perCallLimit = perCallLimit;
    }

    /** Returns the budget for all rules of one object, or all expressions of one policy. */
    public static Budget perObject() {
        return new Budget(PER_OBJECT, PER_CALL);
    }

    public static Budget matchConditions() {
        return new Budget(MATCH_CONDITIONS, PER_CALL);
    }

    /** Returns a budget with the given total and the default limit per evaluation. */
    public static Budget of(long total) {
        return new Budget(total, PER_CALL);
    }

    /** Returns the remaining budget, which is negative if it was exceeded. */
    public long remaining() {
        return remaining;
    }

    /** Returns whether the budget is used up. */
    public boolean exhausted() {
        return remaining <= 0;
    }

    long perCallLimit() {
        return perCallLimit;
    }

    /** Deducts a cost, and returns false if it exceeds the remaining budget. */
    public boolean spend(long cost) {
        remaining -= cost;
        return remaining >= 0;
    }
}
