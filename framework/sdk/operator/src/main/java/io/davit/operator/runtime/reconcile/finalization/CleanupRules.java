package io.davit.operator.runtime.reconcile.finalization;

import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.external.ExternalPhase;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.state.StateRecord;
import io.davit.operator.runtime.state.StoredState;
import java.util.List;

/** Decides from the stored record which cleanups run, and which calls they must repeat first. All methods are pure. */
public record CleanupRules(OperatorPlan plan, ExternalPlan externalPlan) {

    /** Returns whether the operator began work that this cleanup has not undone yet. */
    public boolean isDue(Step cleanup, StateRecord stored) {
        List<String> undone = undoneBy(cleanup);
        // The general cleanup also covers methods that an earlier release of the operator had.
        boolean started = undone.isEmpty()
                || undone.stream().anyMatch(stored::hasStarted)
                || (cleanup.cleanupAnnotation().value().isEmpty()
                        && stored.startedMethods().anyMatch(this::isRemoved));
        return started && !stored.isCleanupFinished(cleanup.name());
    }

    /** Returns whether any of the work may have been begun, because there is a record that cannot be read. */
    public static boolean isEverythingDue(StoredState state) {
        return !(state instanceof StoredState.Known || state instanceof StoredState.NoKey);
    }

    /** Returns the stored names of the methods whose work a cleanup undoes. */
    public List<String> undoneBy(Step cleanup) {
        return externalPlan.stepsUndoneBy(cleanup).stream().map(Step::stateKey).toList();
    }

    /**
     * Returns whether to repeat a call that left no result. It may still have created something, which the cleanup
     * cannot find unless it takes the idempotency key.
     */
    public boolean mustRepeat(Step external, Step cleanup, StateRecord stored) {
        return stored.hasStarted(external.stateKey())
                && !stored.isCleanedUp(external.stateKey())
                && !external.runsInBackground()
                && !(cleanup.hasExternalIdentityParameter()
                        && cleanup.cleanupAnnotation().value().equals(external.name()));
    }

    /** Returns whether the method has rejected its arguments, so that no repetition can yield a result. */
    public boolean isRepetitionFutile(ExternalPhase phase) {
        return phase instanceof ExternalPhase.Idle
                && phase.last() instanceof ExternalPhase.Failed last
                && (last.failure().type() == Failure.Type.STALLED
                        || last.failure().type() == Failure.Type.ILLEGAL_ARGUMENT);
    }

    private boolean isRemoved(String method) {
        return plan.steps(Role.EXTERNAL).noneMatch(step -> step.stateKey().equals(method));
    }
}
