package io.davit.operator.runtime.reconcile.queue;

import io.davit.operator.runtime.metrics.ReconcileOutcome;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;

/** How the reconciliation of a key ended. */
public sealed interface ReconcileResult {

    default ReconcileOutcome outcome() {
        return switch (this) {
            case Completed completed -> outcomeOf(completed.report());
            case Resynced ignored -> ReconcileOutcome.REQUEUE_AFTER;
            case Gone ignored -> ReconcileOutcome.SUCCESS;
            case Postponed ignored -> ReconcileOutcome.REQUEUE;
            case Failed ignored -> ReconcileOutcome.ERROR;
        };
    }

    private static ReconcileOutcome outcomeOf(Report report) {
        if (report.problems().stream().anyMatch(problem -> problem.severity() == Severity.FAILED)) {
            return ReconcileOutcome.ERROR;
        }
        if (report.problems().stream().anyMatch(problem -> problem.severity() == Severity.STALLED)) {
            return ReconcileOutcome.TERMINAL_ERROR;
        }
        if (report.requeue().backoff()) {
            return ReconcileOutcome.REQUEUE;
        }
        return report.requeue().equals(Requeue.NEVER) ? ReconcileOutcome.SUCCESS : ReconcileOutcome.REQUEUE_AFTER;
    }

    /**
     * All steps have run.
     *
     * @param changedMeanwhile whether the response to the status write had another client's change, whose watch event
     *     the informer will suppress as already seen
     */
    record Completed(
            HasMetadata resource, Map<String, String> observedArguments, Report report, boolean changedMeanwhile)
            implements ReconcileResult {}

    /**
     * Only {@code @External} methods have run, and have returned their last results.
     *
     * @param completed has the other timers of the resource
     */
    record Resynced(Completed completed, Requeue nextResync) implements ReconcileResult {}

    /** The operator is done with the resource. */
    record Gone() implements ReconcileResult {}

    /** The resource could not be reconciled yet. */
    record Postponed(Requeue requeue) implements ReconcileResult {}

    /** Something failed outside of the methods. It is retried with backoff. */
    record Failed() implements ReconcileResult {}
}
