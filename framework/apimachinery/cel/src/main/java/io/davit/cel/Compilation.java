package io.davit.cel;

/** The result of compiling an expression. */
public sealed interface Compilation {

    /**
     * The expression compiled.
     *
     * @param result its result type
     */
    record Compiled(Program program, Type result, CostEstimate estimate) implements Compilation {}

    /**
     * The expression has a syntax error, a type error or an invalid constant.
     *
     * @param stage the stage that failed
     * @param faults the errors in cel-go's format, with source snippets
     */
    record Rejected(Stage stage, String faults) implements Compilation {

        /** Returns the message in Kubernetes' format: {@code compilation failed: …}. */
        public String message() {
            return switch (stage) {
                case CHECK -> "compilation failed: " + faults;
                case PLAN -> "program instantiation failed: " + faults;
            };
        }
    }

    /**
     * The expression is valid but has none of the allowed result types.
     *
     * @param found the display name of its type
     */
    record Mistyped(String found) implements Compilation {}

    enum Stage {
        CHECK,
        PLAN
    }
}
