package io.davit.policy;

import io.davit.cel.Value;

/** The result of an expression: a value, or an error. */
sealed interface ExpressionResult {

    record Is(Value value) implements ExpressionResult {}

    /** It has no value, for this reason, which names the expression. */
    record Failed(String why) implements ExpressionResult {}
}
