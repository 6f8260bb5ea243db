package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.runtime.status.Problem;

/** What a step returns: its result for later steps, and its report. */
public record StepOutcome(StepResult result, Report report) {

    public static StepOutcome of(StepResult result) {
        return new StepOutcome(result, Report.EMPTY);
    }

    public static StepOutcome unavailable(Problem cause) {
        return new StepOutcome(new StepResult.Unavailable(cause), Report.of(cause));
    }

    public StepOutcome and(Requeue requeue) {
        return new StepOutcome(result, report.and(requeue));
    }

    /** Returns this outcome with what happened before it. */
    public StepOutcome after(Report earlier) {
        return new StepOutcome(result, earlier.and(report));
    }
}
