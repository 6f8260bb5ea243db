package io.davit.cel.check;

import dev.cel.common.CelAbstractSyntaxTree;

/** The result of parsing and type-checking an expression. */
public sealed interface Checked {

    /** The expression is valid. */
    record Well(CelAbstractSyntaxTree ast) implements Checked {}

    /** The errors, each with a source snippet and a caret. */
    record Faulty(String message) implements Checked {}
}
