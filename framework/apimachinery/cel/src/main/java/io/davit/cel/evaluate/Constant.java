package io.davit.cel.evaluate;

/** A constant, which has no cost. */
final class Constant extends Step {

    private final Object value;

    Constant(Object value) {
        this.value = value;
    }

    Object value() {
        return value;
    }

    @Override
    Object eval(Evaluation evaluation) {
        return value;
    }
}
