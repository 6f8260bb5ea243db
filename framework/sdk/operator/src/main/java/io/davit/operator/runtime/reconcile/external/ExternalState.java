package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.Events;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.reconcile.task.TaskSubject;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateRecord;
import io.davit.operator.runtime.state.StateStore;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The external work of one resource. Only its reconciliations use this class, one at a time. */
public final class ExternalState {
    private final ExternalPlan externalPlan;
    private final StateAnnotation annotation;
    private final StateStore store;
    private final StateGuard guard;
    private final StateProof proof;
    private final CleanedKeys cleanedKeys;
    private final Events events;
    private final CleanupCopies copies;
    private final Function<Step, ExternalMethod> methodFactory;
    private final Map<String, ExternalMethod> externalMethodsByName = new HashMap<>();
    private boolean cleaningUp;
    private boolean reportedUnknown;
    private boolean readCleanupLog;

    ExternalState(
            ExternalPlan externalPlan,
            StateAnnotation annotation,
            StateStore store,
            StateGuard guard,
            StateProof proof,
            CleanedKeys cleanedKeys,
            Events events,
            CleanupCopies copies,
            Function<Step, ExternalMethod> methodFactory) {
        this.externalPlan = externalPlan;
        this.annotation = annotation;
        this.store = store;
        this.guard = guard;
        this.proof = proof;
        this.cleanedKeys = cleanedKeys;
        this.events = events;
        this.copies = copies;
        this.methodFactory = methodFactory;
    }

    /** Runs the step of an {@code @External} method. */
    public StepOutcome run(Arguments arguments, StepScope scope) {
        requireCallable(arguments.step(), scope.resource());
        if (!arguments.permit().allows(Permit.UPDATE)
                && methodFor(arguments.step()).lastResult().orElse(null) instanceof Object last) {
            return StepOutcome.of(new StepResult.Value(last, arguments.permit()));
        }
        copies.save(scope);
        StepOutcome outcome = methodFor(arguments.step()).run(arguments, scope.now());
        if (outcome.result() instanceof StepResult.Present) {
            store.flush(); // nothing may depend on a result that a crash would lose
        } else if (methodFor(arguments.step()).hasResultFor(arguments)) {
            scope.confirmPreviousResult(arguments.step());
        }
        if (outcome.result() instanceof StepResult.InProgress call && call.first()) {
            boolean confirmed = !isUnconfirmed(arguments.step(), scope.resource());
            return methodFor(arguments.step()).duringFirstCall(arguments, call.cause(), outcome.report(), confirmed);
        }
        return outcome;
    }

    /** What was restored, or predates a cleanup, says nothing about the next call. */
    private boolean isUnconfirmed(Step step, HasMetadata resource) {
        StateRecord record = store.currentState();
        return externalPlan.needsStoredValue(step)
                && (methodFor(step).isRestored(resource)
                        || (step.hasPreviousResultParameter()
                                && record.result(step.stateKey()).isEmpty()));
    }

    private void requireCallable(Step step, HasMetadata resource) {
        if (externalPlan.hasStoredState(step)) {
            guard.requireCallable(step, resource, methodFor(step).hasResultInMemory());
        }
    }

    /** Returns what an {@code Optional} parameter receives while the method has no outcome. An unknown result is not empty. */
    public Optional<Object> latestResult(Step step, HasMetadata resource) {
        requireCallable(step, resource);
        return methodFor(step).latestResult();
    }

    /** Returns the result that a cleanup receives. */
    public Optional<Object> lastResult(Step step, HasMetadata resource) {
        guard.requireReadable(step, resource, methodFor(step).hasResultInMemory());
        return methodFor(step).lastResult();
    }

    /** Returns what a task would run against now. That is empty if it takes no external work, or if the record is unknown. */
    public Optional<TaskSubject> subjectOf(Step task, HasMetadata resource) {
        List<Step> methods = externalPlan.externalInputsOf(task);
        return methods.isEmpty() || !store.isKnown()
                ? Optional.empty()
                : Optional.of(TaskSubject.of(Key.of(resource), methods, store.currentState()));
    }

    /** Returns what a task has run against according to the record that a restore has brought. */
    public Optional<TaskSubject> restoredSubjectOf(Step task, HasMetadata resource) {
        if (externalPlan.storesState()) {
            read(resource);
        }
        boolean copied = annotation.rawValue(resource.getMetadata()) != null
                && annotation.keyNameOf(resource).isEmpty();
        return subjectOf(task, resource).map(subject -> copied ? TaskSubject.ANOTHER_RESOURCE : subject);
    }

    public StateGuard guard() {
        return guard;
    }

    /** Returns the condition that proves that the resource has a record, if it must be written. */
    public Optional<Condition> proofCondition(HasMetadata resource) {
        return externalPlan.storesState() ? proof.compute(resource, store) : Optional.empty();
    }

    /** Returns what this release cannot read or does not declare, without writing anything. */
    public List<Problem> inspect(HasMetadata resource) {
        if (externalPlan.storesState() || hasUndeclaredRecord(resource)) {
            read(resource);
        }
        return guard.findProblems(externalPlan.stepsWithStoredState(), resource);
    }

    /** Throws if the record has work that no cleanup of this release has undone. */
    public void requireNothingLeft(HasMetadata resource) {
        if (hasUndeclaredRecord(resource)) {
            read(resource);
            guard.requireKnown(resource);
        }
        guard.requireNothingLeft(resource);
    }

    /** A release without state has no permission to read the key, so any retired method stands for all of them. */
    private boolean hasUndeclaredRecord(HasMetadata resource) {
        return !externalPlan.storesState()
                && annotation.keyNameOf(resource).isPresent()
                && externalPlan.retiredNames().isEmpty();
    }

    public ExternalMethod methodFor(Step step) {
        return externalMethodsByName.computeIfAbsent(step.name(), any -> methodFactory.apply(step));
    }

    public CleanupCopies copies() {
        return copies;
    }

    public StateStore store() {
        return store;
    }

    /** Makes the {@code @External} methods due. */
    public void triggerExternalMethods() {
        externalMethodsByName.values().forEach(ExternalMethod::trigger);
    }

    /** Reads the stored state, and writes what an earlier attempt could not. */
    public void load(HasMetadata resource) {
        if (externalPlan.storesState()) {
            read(resource);
            store.flush();
            if (!reportedUnknown) {
                guard.findUnknownRecord()
                        .map(obstacle -> guard.describe(obstacle, resource))
                        .ifPresent(problem -> events.warning(resource, problem.reason(), problem.message()));
            }
            reportedUnknown = !store.isKnown();
        }
    }

    private void read(HasMetadata resource) {
        store.loadIfNewer(resource.getMetadata(), proof.provenMilestone(resource));
    }

    /**
     * Records that the resource has passed its checks. This precedes the finalizer, so a finalizer without a record was
     * added by an earlier release or implementation, which may have begun any of the work.
     */
    public void recordChecksPassed(HasMetadata resource, boolean hasFinalizer) {
        if (!externalPlan.storesState()) {
            return;
        }
        List<String> inherited = hasFinalizer && hasNoRecord(resource)
                ? externalPlan.stepsWithStoredState().map(Step::stateKey).toList()
                : List.of();
        if (store.isKnown()) {
            if (!readCleanupLog) {
                cleanedKeys.load(store.currentState(), resource.getMetadata().getUid());
                readCleanupLog = true;
            }
            store.update(state -> {
                inherited.forEach(method ->
                        state.markStarted(method, resource.getMetadata().getUid()));
                state.resetFinishedCleanups();
                cleanedKeys.forgetIn(state);
            });
        } else if (!store.hasRecord()) {
            store.noteUnrecordedCalls(inherited);
        }
    }

    public boolean hasNoRecord(HasMetadata resource) {
        return !store.hasRecord() && annotation.rawValue(resource.getMetadata()) == null;
    }

    public void recordCleanupFinished(Step cleanup) {
        if (externalPlan.storesState() && store.isKnown()) {
            List<String> undone = externalPlan.stepsUndoneBy(cleanup).stream()
                    .map(Step::stateKey)
                    .toList();
            cleanedKeys.add(undone.stream()
                    .map(store.currentState()::idempotencyKey)
                    .filter(key -> !key.isEmpty())
                    .toList());
            store.updateUnconditionally(record -> record.markCleanupFinished(cleanup.name(), undone));
        }
    }

    /** Ends the retry delays of earlier calls, which must not delay a deletion. */
    public void beginCleanup() {
        if (!cleaningUp) {
            cleaningUp = true;
            triggerExternalMethods();
        }
    }

    /**
     * Starts over if the resource matches the selector again during its cleanup.
     *
     * @throws Waiting while a cleanup method is still running
     */
    public void abortCleanup(boolean callsRunning) {
        if (cleaningUp) {
            if (callsRunning) {
                throw new Waiting("Stopping", "its cleanup has not finished yet");
            }
            externalPlan.cleanupSteps().stream()
                    .filter(step -> methodFor(step).hasJustReturned())
                    .forEach(this::recordCleanupFinished);
            externalMethodsByName.clear();
            cleaningUp = false;
        }
    }
}
