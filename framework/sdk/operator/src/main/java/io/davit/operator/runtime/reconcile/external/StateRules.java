package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.state.ResultCodec;
import io.davit.operator.runtime.state.StateRecord;
import io.davit.operator.runtime.state.StoredState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides what the stored state blocks: only what could duplicate, leak or misreport external work. All methods are pure. */
public final class StateRules {

    private final OperatorPlan plan;
    private final ExternalPlan externalPlan;
    private final Set<String> declaredNames;

    public StateRules(OperatorPlan plan) {
        this.plan = plan;
        this.externalPlan = new ExternalPlan(plan);
        this.declaredNames = externalPlan.declaredNames(Role.EXTERNAL);
    }

    /** @param resultInMemory whether this replica still has what the method last returned */
    public Optional<Obstacle> beforeCall(
            Step step, StoredState state, List<String> unknownTasks, boolean resultInMemory) {
        String name = step.stateKey();
        if (state instanceof StoredState.Known(StateRecord record) && externalPlan.hasStoredState(step)) {
            if (!record.hasStarted(name)) {
                return beforeNewWork(state, unknownTasks);
            }
            if (record.hasCleanupStarted(name)
                    && !step.externalAnnotation().verifies()
                    && (step.hasPreviousResultParameter() || step.hasExternalIdentityParameter())) {
                return Optional.of(new Obstacle.CleanupInterrupted(name));
            }
            if (!step.hasPreviousResultParameter()) {
                return Optional.empty(); // the call replaces an unreadable result
            }
        }
        return beforeReading(step, state, resultInMemory);
    }

    /** Decides whether a method's stored result, or its absence, can be relied on. */
    public Optional<Obstacle> beforeReading(Step step, StoredState state, boolean resultInMemory) {
        if (!(state instanceof StoredState.Known(StateRecord record))) {
            return unknownRecordIf(externalPlan.needsStoredValue(step), state);
        }
        String name = step.stateKey();
        if (!externalPlan.storesResult(step)) {
            return Optional.empty();
        }
        if (record.hasOnlyUnstorableResult(name) && !resultInMemory) {
            return Optional.of(new Obstacle.ResultLost(name));
        }
        return record.result(name)
                .filter(json -> ResultCodec.decode(plan, step, json).isEmpty())
                .map(any -> new Obstacle.ResultUnreadable(name));
    }

    /** A method or task that was never begun may be the new name of one that was. */
    public Optional<Obstacle> beforeNewWork(StoredState state, List<String> unknownTasks) {
        return unknownMethods(state, unknownTasks).findFirst();
    }

    public Stream<Obstacle> unknownMethods(StoredState state, List<String> unknownTasks) {
        Stream<String> recorded =
                state instanceof StoredState.Known(StateRecord record) ? record.methodsWithWork() : Stream.empty();
        return Stream.concat(recorded.filter(name -> !declaredNames.contains(name)), unknownTasks.stream())
                .map(Obstacle.UnknownMethod::new);
    }

    /** @param resourceRemains whether the record outlives the cleanup, so that it must say what was undone */
    public Optional<Obstacle> beforeCleanup(Step cleanup, StoredState state, boolean resourceRemains) {
        return switch (state) {
            case StoredState.Known ignored -> Optional.empty();
            case StoredState.Corrupt ignored -> unknownRecordIf(true, state);
            case StoredState.Lost ignored -> unknownRecordIf(true, state);
            default ->
                unknownRecordIf(
                        cleanup.hasExternalIdentityParameter()
                                || (resourceRemains
                                        && externalPlan.stepsUndoneBy(cleanup).stream()
                                                .anyMatch(externalPlan::needsStoredValue)),
                        state);
        };
    }

    /** Applies once all cleanups have run. A task leaves nothing to clean up, so an unknown one is no obstacle. */
    public Optional<Obstacle> beforeFinalizerRemoval(StoredState state) {
        return beforeNewWork(state, List.of());
    }

    /** Returns whether losing the record could cause a duplicate, so that the status must prove that it exists. */
    public boolean needsProof(StateRecord record) {
        return plan.steps(Role.EXTERNAL)
                .anyMatch(step -> externalPlan.needsStoredValue(step) && record.hasStarted(step.stateKey()));
    }

    /** Returns whether there may be work to clean up, so that the resource needs its finalizer whatever its spec is. */
    public static boolean mayHaveWork(StoredState state) {
        return state instanceof StoredState.Known(StateRecord record)
                ? record.methodsWithWork().findAny().isPresent()
                : !(state instanceof StoredState.NoKey);
    }

    private static Optional<Obstacle> unknownRecordIf(boolean needed, StoredState state) {
        return needed ? Optional.of(new Obstacle.UnknownRecord(state)) : Optional.empty();
    }
}
