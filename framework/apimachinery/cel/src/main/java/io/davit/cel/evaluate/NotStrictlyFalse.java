package io.davit.cel.evaluate;

/**
 * {@code @not_strictly_false}, the loop condition of quantifier macros: true for anything but false, including errors.
 */
final class NotStrictlyFalse extends Step {

    private final Step value;

    NotStrictlyFalse(Step value) {
        this.value = value;
    }

    @Override
    Object eval(Evaluation evaluation) {
        Object seen = value.eval(evaluation);
        evaluation.addCost(1);
        return !(seen instanceof Boolean decided) || decided;
    }
}
