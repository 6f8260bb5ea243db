package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.TargetPlan;
import io.davit.operator.runtime.apply.TargetOwnershipMetadata;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.dependent.Pruner;
import io.davit.operator.runtime.reconcile.external.ExternalState;
import io.davit.operator.runtime.reconcile.external.StateRules;
import io.davit.operator.runtime.reconcile.finalization.Finalizer;
import io.davit.operator.runtime.reconcile.placement.OrphanMarker;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.DeletionPolicy;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.SpecChecks;
import io.davit.operator.runtime.reconcile.step.Specs;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What precedes the methods of a reconciliation: the stored state, the defaults, the checks and the finalizers. */
public record Preparation(
        OperatorPlan plan, SpecChecks checks, Finalizer finalizer, BackgroundWork backgroundWork, Pruner pruner) {

    /**
     * @param resource what the methods receive; null if they must not run
     * @param rejection has a problem if that is not the resource with its current spec
     */
    record Result(@Nullable HasMetadata resource, Report rejection) {}

    /** Decides what the methods receive, after storing what must precede any work on the resource. */
    Result run(CurrentResource resource, MethodStates states, Instant now) {
        ExternalState state = states.external();
        HasMetadata defaulted;
        try {
            restoreFinalizers(resource, states); // its spec may be rejected
            switch (checks.evaluate(resource.get())) {
                case SpecChecks.Accepted accepted -> defaulted = accepted.resource();
                case SpecChecks.Rejected rejected -> {
                    state.copies().migrateLastValidSpec(resource.get());
                    HasMetadata earlier = withLastAcceptedSpec(resource.get(), states);
                    return new Result(
                            earlier, rejected.report().and(states.acceptedSpec().store(resource.get(), now)));
                }
            }
            storeState(defaulted, state, now);
        } catch (RuntimeException e) {
            return new Result(null, Failure.of(resource.get(), "state", e).report());
        }
        if (plan.needsFinalizer()) {
            addFinalizers(resource, states);
        }
        if (plan.managesRunningSystem()) {
            states.acceptedSpec().remember(resource.get());
        }
        // The methods see the resourceVersion and the finalizers that were just written.
        return new Result(
                defaulted instanceof CustomResource<?, ?> custom
                                && plan.steps(Role.DEFAULTS).findAny().isPresent()
                        ? Specs.withSpec(resource.get(), custom.getSpec(), "defaults")
                        : resource.get(),
                Report.of(states.acceptedSpec().store(resource.get(), now)));
    }

    /**
     * Loads the stored state, and puts back what {@code kubectl replace} has dropped. A resource for which nothing was
     * begun gets no finalizer here, because that would hold up its deletion, and make its cleanups due.
     */
    public void restoreFinalizers(CurrentResource resource, MethodStates states) {
        states.external().load(resource.get());
        if (plan.needsFinalizer()
                && !resource.get().isMarkedForDeletion()
                && (finalizer.isPresentOn(resource.get()) || mayHaveWork(resource.get(), states))) {
            addFinalizers(resource, states);
        }
    }

    /** A dependent that garbage collection would not delete was created only after the finalizer had been added. */
    private boolean mayHaveWork(HasMetadata resource, MethodStates states) {
        return states.finalizer().wasPresent()
                || StateRules.mayHaveWork(states.external().store().state())
                || hasTarget(resource)
                || !pruner.planner()
                        .all(null, pruner.dependentsOf(Key.of(resource)))
                        .isEmpty();
    }

    private void addFinalizers(CurrentResource resource, MethodStates states) {
        add(finalizer, resource, states.external());
        states.finalizer().markPresent();
        if (plan.hasOrderedTeardown()) {
            add(finalizer.teardownFinalizer(), resource, states.external());
        }
        if (new TargetPlan(plan).marksOrphans() && !states.finalizer().wasOrphanMarkerPresent()) {
            new OrphanMarker(pruner.api(), pruner.ownership().metadata()).createIfMissing(resource.get());
            states.finalizer().markOrphanMarkerPresent();
        }
    }

    private boolean hasTarget(HasMetadata resource) {
        return Annotations.get(resource, plan.name() + TargetOwnershipMetadata.PLACEMENTS_SUFFIX)
                .isPresent();
    }

    /** The checks run again, because they may have rejected something other than the spec. */
    private @Nullable HasMetadata withLastAcceptedSpec(HasMetadata rejected, MethodStates states) {
        if (plan.managesRunningSystem() && !states.acceptedSpec().isKnown()) {
            states.external().copies().withLastValidSpec(rejected).ifPresent(states.acceptedSpec()::remember);
        }
        return states.acceptedSpec().applyTo(rejected).map(checks::evaluate).orElse(null)
                        instanceof SpecChecks.Accepted accepted
                ? accepted.resource()
                : null;
    }

    private void storeState(HasMetadata resource, ExternalState state, Instant now) {
        if (plan.steps(Role.CLEANUP).findAny().isPresent()) {
            DeletionPolicy.validate(resource); // before an invalid value blocks the deletion
            state.abortCleanup(
                    backgroundWork.activeCallsFor(Key.of(resource)).findAny().isPresent());
        }
        state.recordChecksPassed(resource, finalizer.isPresentOn(resource));
        state.copies().save(new StepScope(resource, now, step -> List.of()));
    }

    private static void add(Finalizer finalizer, CurrentResource resource, ExternalState state) {
        if (!finalizer.isPresentOn(resource.get())) {
            finalizer.addTo(resource);
            state.load(resource.get());
        }
    }
}
