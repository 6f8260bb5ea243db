package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.runtime.status.Problem;

/** What a step returns: its result for later steps, and its report. */
public record Outcome(StepResult result, Report report) {

    public static Outcome of(StepResult result) {
        return new Outcome(result, Report.EMPTY);
    }

    public static Outcome unavailable(Problem cause) {
        return new Outcome(new StepResult.Unavailable(cause), Report.of(cause));
    }

    public Outcome and(Requeue requeue) {
        return new Outcome(result, report.and(requeue));
    }

    /** Returns this outcome with what happened before it. */
    public Outcome after(Report earlier) {
        return new Outcome(result, earlier.and(report));
    }
}
