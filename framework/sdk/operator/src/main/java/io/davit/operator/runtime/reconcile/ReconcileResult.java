package io.davit.operator.runtime.reconcile;

import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;

/** How the reconciliation of a key ended. */
sealed interface ReconcileResult {

    /**
     * All steps have run.
     *
     * @param changedMeanwhile whether the response to the status write had another client's change, whose watch event
     *     the informer will suppress as already seen
     */
    record Completed(
            HasMetadata resource, Map<String, String> observedArguments, Report report, boolean changedMeanwhile)
            implements ReconcileResult {}

    /** The operator is done with the resource. */
    record Gone() implements ReconcileResult {}

    /** The resource could not be reconciled yet. */
    record Postponed(Requeue requeue) implements ReconcileResult {}
}
