package io.davit.cel.evaluate;

/** An executable node of an expression. */
abstract class Step {

    /** Returns the value, which may be a failure, and adds its cost to the evaluation. */
    abstract Object eval(Evaluation evaluation);
}
