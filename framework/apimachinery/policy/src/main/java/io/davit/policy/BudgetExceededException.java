package io.davit.policy;

/** Thrown if the expressions of a policy exceed their cost budget. */
final class BudgetExceededException extends Exception {

    private static final long serialVersionUID = 1L;

    static final String MESSAGE =
            "validation failed due to running out of cost budget, no further validation rules will be run";

    BudgetExceededException() {
        super(MESSAGE, null, false, false);
    }
}
