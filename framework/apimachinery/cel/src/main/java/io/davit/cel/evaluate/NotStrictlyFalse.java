package io.davit.cel.evaluate;

/**
 * {@code @not_strictly_false}, the loop condition of quantifier macros: true for anything but false, including errors.
 */
final class NotStrictlyFalse extends Step {

    private final Step operand;

    NotStrictlyFalse(Step operand) {
        this.operand = operand;
    }

    @Override
    Object eval(Evaluation evaluation) {
        Object result = operand.eval(evaluation);
        evaluation.addCost(1);
        return !(result instanceof Boolean flag) || flag;
    }
}
