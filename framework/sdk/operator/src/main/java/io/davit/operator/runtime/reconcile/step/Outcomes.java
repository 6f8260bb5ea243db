package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.Outcome;
import io.davit.operator.runtime.status.Problem;
import java.util.Optional;

/** Creates the arguments for parameters of the type {@link Outcome}. */
final class Outcomes {
    private Outcomes() {}

    static Object success(Object value) {
        return new Outcome.Success<>(value);
    }

    static Object missing(StepResult.Absent absent, Optional<Object> others) {
        return new Outcome.Missing<>(absent.missing(), others);
    }

    static Object without(Problem cause) {
        return switch (cause.severity()) {
            case WAITING -> new Outcome.Pending<>(cause.reason(), cause.message());
            case FAILED -> new Outcome.Failure<>(cause.reason(), cause.message(), false);
            case STALLED -> new Outcome.Failure<>(cause.reason(), cause.message(), true);
        };
    }
}
