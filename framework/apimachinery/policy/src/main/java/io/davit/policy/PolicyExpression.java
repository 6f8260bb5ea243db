package io.davit.policy;

import io.davit.cel.Program;

/** An expression of a policy or webhook: either compiled, or a compile error. */
public sealed interface PolicyExpression {

    /** @param source the expression as it was written */
    record Compiled(String source, Program program) implements PolicyExpression {}

    /**
     * The expression does not compile or has the wrong result type.
     *
     * @param internal whether it is well-formed but cannot be instantiated, which counts as an internal error
     */
    record Invalid(String reason, boolean internal) implements PolicyExpression {}
}
