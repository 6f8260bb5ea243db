package io.davit.cel;

/** The result of an evaluation. */
public sealed interface Outcome {

    /** A value. */
    record Result(Value value) implements Outcome {}

    /** An error, with cel-go's message. */
    record Failed(String message) implements Outcome {}

    /** The cost limit was exceeded. */
    record OverBudget(Limit limit) implements Outcome {

        /** cel-go's message for an evaluation that exceeded its cost limit. */
        public static final String STOPPED = "operation cancelled: actual cost limit exceeded";
    }

    /** The limit that was exceeded. */
    enum Limit {
        /** The limit of one evaluation. */
        CALL,
        /** The total of the shared budget. */
        TOTAL
    }
}
