package io.davit.operator.runtime.reconcile.finalization;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Role;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.call.Call;
import io.davit.operator.runtime.reconcile.external.ExternalState;
import io.davit.operator.runtime.reconcile.finalization.FinalizationStage.Cause;
import io.davit.operator.runtime.reconcile.placement.Pruners;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.task.TaskMethod;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Carries out the {@linkplain FinalizationStage stages} of a finalization. */
public record Finalization(
        String operatorName,
        Finalizer finalizer,

        BackgroundWork backgroundWork,
        ExternalCleanup cleanup,
        Pruners pruners) {

    public List<FinalizationStage> plan(HasMetadata resource, Cause cause) {
        return FinalizationStage.plan(
                cause,
                hasOwnFinalizer(resource, cause),
                finalizer.teardownFinalizer().isPresentOn(resource));
    }

    /** Reports a problem unless the finalization is complete. */
    public Report run(
            CurrentResource resource, Cause cause, ExternalState state, Map<String, TaskMethod> tasks, Instant now) {
        Report report = Report.EMPTY;
        for (FinalizationStage stage : plan(resource.get(), cause)) {
            if (stage.waitsForPause() && Annotations.isPaused(resource.get())) {
                return report.and(Report.of(Annotations.PAUSE));
            }
            Report next = switch (stage) {
                case AWAIT_CALLS -> stopCalls(Key.of(resource.get()), now);
                case RELEASE -> release(resource, state);
                case CLEAN_UP -> cleanup.run(resource.get(), state, tasks, now);
                case DELETE_DEPENDENTS -> pruners.deleteAll(resource.get(), cause != Cause.DELETED);
                case REMOVE_FINALIZER -> remove(finalizer, resource);
                case TEAR_DOWN -> pruners.tearDown(resource.get());
                case REMOVE_TEARDOWN_FINALIZER -> remove(finalizer.teardownFinalizer(), resource);
            };
            report = report.and(next.requireNoConflict());
            if (report.hasProblems()) {
                break;
            }
        }
        return report;
    }

    /** Stops the work on a resource that another installation may manage, and changes nothing else. */
    public Report leave(HasMetadata resource, ExternalState state, Instant now) {
        Report report = stopCalls(Key.of(resource), now);
        state.store().flush();
        return report;
    }

    private Report stopCalls(Key key, Instant now) {
        backgroundWork.interruptLongRunningCalls(key);
        Requeue timeouts = backgroundWork.enforceTimeouts(key, now);
        return backgroundWork
                .activeCallsFor(key)
                .map(Call::step)
                .filter(step -> step.role().hasSideEffects() && step.role() != Role.CLEANUP)
                .findFirst()
                .map(step -> Report.of(
                        new Problem(step.name(), Severity.WAITING, "Stopping", "the call has not stopped yet")))
                .orElse(Report.EMPTY)
                .and(timeouts);
    }

    private static Report remove(Finalizer finalizer, CurrentResource resource) {
        finalizer.removeFrom(resource);
        return Report.EMPTY;
    }

    /** The state remains, in case the resource matches the selector again. */
    private Report release(CurrentResource resource, ExternalState state) {
        state.store().flush();
        if (hasOwnFinalizer(resource.get(), Cause.RELEASED)) {
            finalizer.removeUnlessLegacyFinalizer(resource);
        }
        finalizer.teardownFinalizer().removeUnlessLegacyFinalizer(resource);
        return Report.EMPTY;
    }

    /** Returns whether a deletion of the resource would wait for this operator. */
    public boolean holdsUp(HasMetadata resource) {
        return finalizer.isPresentOn(resource) || finalizer.teardownFinalizer().isPresentOn(resource);
    }

    public boolean hasOwnFinalizer(HasMetadata resource, Cause cause) {
        return finalizer.isPresentOn(resource) && (cause == Cause.DELETED || wasManaged(resource));
    }

    /**
     * Returns whether this operator has reconciled a resource that does not match its selector. The default finalizer
     * does not prove that, because java-operator-sdk uses the same name.
     */
    private boolean wasManaged(HasMetadata resource) {
        ObjectMeta metadata = resource.getMetadata();
        return !operatorName.equals(resource.getFullResourceName())
                || Objects.requireNonNullElse(metadata.getAnnotations(), Map.<String, String>of()).keySet().stream()
                        .anyMatch(name -> name.startsWith(operatorName + "/") && StateAnnotation.isBookkeeping(name))
                || Stream.ofNullable(metadata.getManagedFields())
                        .flatMap(List::stream)
                        .anyMatch(entry -> operatorName.equals(entry.getManager()));
    }
}
