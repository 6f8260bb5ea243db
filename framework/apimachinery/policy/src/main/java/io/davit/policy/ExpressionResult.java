package io.davit.policy;

import io.davit.cel.Value;

/** The result of an expression: a value, or an error. */
sealed interface ExpressionResult {

    record Success(Value value) implements ExpressionResult {}

    /** The expression failed. The message names it. */
    record Failed(String reason) implements ExpressionResult {}
}
