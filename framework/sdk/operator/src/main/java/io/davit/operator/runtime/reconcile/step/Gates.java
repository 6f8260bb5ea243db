package io.davit.operator.runtime.reconcile.step;

/**
 * How a method's <em>gates</em> are treated. These are the parameters that order it after other work: a {@code @Ready}
 * object, and the result of a method that has not returned.
 */
public enum Gates {
    /** The method waits for all of them. */
    ENFORCED,

    /** The method does not wait for a guarded procedure to end, because that procedure waits for the method. */
    EXCEPT_PROCEDURES,

    /** The method receives what exists now. This is only for bringing a member back to what it was. */
    WAIVED
}
