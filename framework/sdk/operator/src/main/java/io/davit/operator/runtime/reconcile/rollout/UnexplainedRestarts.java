package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.rollout.Forecaster.Forecast;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Edit;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Held;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds the restarts for which no edit, changed reference, turn or rollback accounts. They reveal a release that has no
 * name of its own.
 *
 * @param edited whether the methods run with another spec than the one that was last applied
 */
record UnexplainedRestarts(
        Rollouts rollouts, HasMetadata resource, StepScope scope, RolloutState state, boolean edited) {

    /** Returns whether something accounts for another result of a method. */
    boolean isExplained(Step step) {
        return isExplained(step, scope, Edit.NONE, Set.of());
    }

    /** An edit or a reference that is held explains nothing further, because all objects that it changes are held. */
    boolean isExplainedDespite(Held held, Step step) {
        return isExplained(step, scope, held.edit(), held.causes());
    }

    private boolean isExplained(Step step, StepScope results, Edit heldEdit, Set<String> heldCauses) {
        return (edited && heldEdit != Edit.NEW)
                || state.applied().isUnfinished(step)
                || state.turns().containsKey(RolloutState.RELEASE)
                || state.isRollbackTo(rollouts.pacing().release())
                || rollouts.inputsOf(step)
                        .flatMap(input -> rollouts.referencesOf(resource, input, results).stream())
                        .flatMap(state.applied().inputs()::changedIn)
                        .anyMatch(reference -> !heldCauses.contains(reference));
    }

    /**
     * A change that is explained may carry an unnamed release too. That shows in the other workloads, as long as this process
     * has not applied them.
     */
    boolean occurInOtherWorkloads(Supplier<Forecast> forecast) {
        return rollouts.plan()
                        .steps(Role.DESIRED)
                        .anyMatch(step -> step.canDisrupt() && !wasAdmitted(step) && !isExplained(step))
                && occurIn(forecast.get(), call -> false);
    }

    /**
     * A guess counts only when it is written, and restarts no guarded member.
     *
     * @param current the call whose result is about to be applied
     */
    boolean occurIn(Forecast forecast, Arguments current) {
        Step step = current.step();
        boolean guessRestarts =
                current.permit() == Permit.UPDATE && !rollouts.plan().isGuarded(step);
        return (step.canDisrupt() && forecast.scope().resultOf(step.name()) instanceof StepResult.Unknown)
                || occurIn(forecast, call -> guessRestarts && call.step().equals(step));
    }

    private boolean occurIn(Forecast forecast, Predicate<Arguments> guessCounts) {
        return forecast.restarting().stream()
                .filter(call -> call.permit().allows(Permit.COMPARE) || guessCounts.test(call))
                .anyMatch(call -> !isExplained(call.step(), forecast.scope(), Edit.NONE, Set.of()));
    }

    /** Such a release shows in the first result that a process has for a method. A failover must not wait for calls. */
    boolean mayBeUnnamedRelease(Arguments call) {
        return call.permit().allows(Permit.COMPARE)
                && !rollouts.plan().actsOnObservation(call.step())
                && !wasAdmitted(call.step());
    }

    private boolean wasAdmitted(Step step) {
        return rollouts.memoOf(resource).admittedMethods.contains(step.name());
    }
}
