package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.runtime.status.Problem;

/** A method's {@link Arguments}, or the reason why it cannot be called yet. */
public sealed interface Resolution permits Arguments, Resolution.Blocked {

    /** @param inherited whether the cause is that of another step, which has reported it */
    record Blocked(Problem cause, boolean inherited) implements Resolution {
        public StepOutcome outcome() {
            return new StepOutcome(new StepResult.Unavailable(cause), inherited ? Report.EMPTY : Report.of(cause));
        }
    }
}
