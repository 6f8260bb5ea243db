package io.davit.operator.runtime.reconcile.queue;

import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.reconcile.MethodStates;
import io.davit.operator.runtime.reconcile.ObjectSteps;
import io.davit.operator.runtime.reconcile.Preparation;
import io.davit.operator.runtime.reconcile.external.Effects;
import io.davit.operator.runtime.reconcile.finalization.Finalization;
import io.davit.operator.runtime.reconcile.finalization.FinalizationStage.Cause;
import io.davit.operator.runtime.reconcile.finalization.Installation;
import io.davit.operator.runtime.reconcile.placement.PlacementAnnotation;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.state.InstallationMark;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;

/** Ends the work on the resources that exist but do not match the operator's selector. */
public record UnselectedResources(
        OperatorPlan plan,
        Preparation preparation,
        PlacementAnnotation placements,
        Finalization finalization,
        Installation installation,
        ObjectSteps objects,
        StatusWriter<HasMetadata> statusWriter,
        Effects.Factory effects,
        ResultReporter reporter) {

    /** What remains to be done for a resource. */
    enum Next {
        NOTHING,
        /** Its calls, its cleanup or its deletions have not ended. */
        RETRY,
        /** It has the operator's finalizer, which must be removed if it is deleted. */
        AWAIT_DELETION
    }

    /** @param watched whether this process has reconciled the resource until now */
    Next run(CurrentResource resource, MethodStates methods, boolean watched, Instant now) {
        Cause cause = Cause.forUnselected(plan, resource.get());
        InstallationMark.Owner owner = installation.ownerOfUnselected(resource.get(), watched);
        if (owner != InstallationMark.Owner.THIS_INSTALLATION) {
            if (watched
                    || (owner == InstallationMark.Owner.UNKNOWN
                            && finalization.hasOwnFinalizer(resource.get(), cause))) {
                reporter.warn(resource.get(), installation.describeUnowned(resource.get()));
            }
            return report(resource, finalization.leave(resource.get(), methods.external(), now));
        }
        Report report = finalization.run(resource, cause, methods.external(), methods.tasks(), now);
        if (cause == Cause.SUSPENDED) {
            suspend(resource, methods, watched, now);
            return report.hasProblems()
                    ? Next.RETRY
                    : finalization.holdsUp(resource.get()) ? Next.AWAIT_DELETION : Next.NOTHING;
        }
        if (cause == Cause.DELETED && report.hasProblems()) {
            writeStatus(resource, methods, report.problems(), now);
        } else if (cause != Cause.DELETED && !report.hasProblems()) {
            sayNotManaged(resource, methods, now);
            if (plan.hasFormerImplementation()) {
                handBack(resource);
            }
            installation.release(resource);
        }
        return report(resource, report);
    }

    /** Server-side apply removes no field that another manager owns too, so the operator must give up its own. */
    private void handBack(CurrentResource resource) {
        objects.pruners().handBack(resource.get());
        objects.home().pruner().ownership().handBackStatusFields(resource.get()).ifPresent(resource::wrote);
    }

    private void suspend(CurrentResource resource, MethodStates methods, boolean watched, Instant now) {
        // The client that has removed the label may have removed the annotations and the finalizers too.
        placements.restoreIfDropped(resource);
        preparation.restoreFinalizers(resource, methods);
        installation.adopt(resource);
        if (sayNotManaged(resource, methods, now) || watched) {
            reporter.warn(resource.get(), installation.describeUnselected());
        }
    }

    /** Leaves the standard conditions to any other operator that still manages the resource. Returns whether it wrote. */
    private boolean sayNotManaged(CurrentResource resource, MethodStates methods, Instant now) {
        HasMetadata before = resource.get();
        if (plan.hasFormerImplementation()
                || !plan.writesStandardConditions()
                || statusWriter.sharesReadiness(before)) {
            statusWriter
                    .withdraw(before, new ExternalPlan(plan).withdrawsConditions())
                    .ifPresent(resource::wrote);
        } else {
            writeStatus(resource, methods, List.of(installation.describeUnselected()), now);
        }
        return !resource.get()
                .getMetadata()
                .getResourceVersion()
                .equals(before.getMetadata().getResourceVersion());
    }

    /** A task that ended as the resource left must not run again. */
    private void writeStatus(CurrentResource resource, MethodStates methods, List<Problem> problems, Instant now) {
        effects.open(resource, methods.external(), methods.tasks(), now).storeOutcomesIfUnchanged(problems);
    }

    private Next report(CurrentResource resource, Report report) {
        report.problems().forEach(problem -> reporter.warn(resource.get(), problem));
        reporter.count(resource.get(), report.problems());
        return report.hasProblems() ? Next.RETRY : Next.NOTHING;
    }
}
