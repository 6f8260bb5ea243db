package io.davit.cel.evaluate;

import java.util.Optional;

/** {@code .or(…)} and {@code .orValue(…)}. */
final class OptionalOr extends Step {

    private final Step receiver;
    private final Step fallback;
    private final boolean unwrap;

    OptionalOr(Step receiver, Step fallback, boolean unwrap) {
        this.receiver = receiver;
        this.fallback = fallback;
        this.unwrap = unwrap;
    }

    @Override
    Object eval(Evaluation evaluation) {
        Object value = receiver.eval(evaluation);
        if (!(value instanceof Optional<?> optional)) {
            return value;
        }
        return optional.isPresent() ? unwrap ? optional.get() : optional : fallback.eval(evaluation);
    }
}
