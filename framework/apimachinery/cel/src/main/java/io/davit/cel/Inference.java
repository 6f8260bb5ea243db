package io.davit.cel;

/** The result of type-checking an expression without compiling it. */
public sealed interface Inference {

    /** The expression has this result type. */
    record Typed(Type type) implements Inference {}

    /**
     * The expression has a syntax or type error.
     *
     * @param faults the errors in cel-go's format, with source snippets
     */
    record Faulty(String faults) implements Inference {}
}
