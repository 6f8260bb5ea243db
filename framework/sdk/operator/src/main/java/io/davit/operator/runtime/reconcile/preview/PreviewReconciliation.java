package io.davit.operator.runtime.reconcile.preview;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.preview.Finding;
import io.davit.operator.runtime.reconcile.ObjectSteps;
import io.davit.operator.runtime.reconcile.dependent.DesiredRound;
import io.davit.operator.runtime.reconcile.disruption.MemberMemory;
import io.davit.operator.runtime.reconcile.disruption.Membership;
import io.davit.operator.runtime.reconcile.disruption.Roster;
import io.davit.operator.runtime.reconcile.external.ExternalStates;
import io.davit.operator.runtime.reconcile.finalization.Finalization;
import io.davit.operator.runtime.reconcile.finalization.FinalizationStage;
import io.davit.operator.runtime.reconcile.finalization.Installation;
import io.davit.operator.runtime.reconcile.observation.Observations;
import io.davit.operator.runtime.reconcile.observation.Observer;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.MethodWalk;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.SpecChecks;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.state.InstallationMark;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The part of a reconciliation that determines dependent objects. It calls no method that has side effects or depends
 * on one, and writes neither the status nor finalizers. Its methods return the errors and what remains unknown; the
 * operator's client records the writes.
 */
public record PreviewReconciliation(
        OperatorPlan plan,
        SpecChecks checks,
        ArgumentResolver resolver,
        ObjectSteps objects,
        BiFunction<MemberMemory, Consumer<Roster>, Membership> memberships,
        Observer observer,
        Finalization finalization,
        Installation installation,
        ExternalStates externalStates,
        InstantSource clock) {

    List<Finding> preview(HasMetadata resource) {
        if (resource.isMarkedForDeletion()) {
            return List.of(Finding.unknown("the resource is being deleted"));
        }
        if (Annotations.isPaused(resource)) {
            return List.of(Finding.unknown("reconciliation is paused"));
        }
        Report adoptions = objects.adoptExisting(resource);
        return switch (checks.evaluate(resource)) {
            case SpecChecks.Rejected rejected -> toFindings(adoptions.and(rejected.report()));
            case SpecChecks.Accepted accepted -> previewSteps(accepted.resource(), adoptions);
        };
    }

    /** Starts over after an adoption, as a reconciliation does. The caches have the adopted object from then on. */
    private List<Finding> previewSteps(HasMetadata resource, Report adoptions) {
        Optional<List<Finding>> findings;
        do {
            findings = attemptSteps(resource, adoptions);
        } while (findings.isEmpty());
        return findings.get();
    }

    /** Returns empty if a method has run without seeing an object that was then adopted. */
    private Optional<List<Finding>> attemptSteps(HasMetadata resource, Report adoptions) {
        StepScope scope = new StepScope(resource, clock.instant(), step -> objects.previousResult(resource, step));
        DesiredRound round = DesiredRound.ungated();
        Membership membership = memberships.apply(new MemberMemory(), roster -> {});
        Observations observations = observer.begin(scope);
        List<Finding> findings = new ArrayList<>();

        findings.addAll(
                toFindings(Report.retrying(externalStates.create(resource).inspect(resource))));
        Report report = adoptions.and(MethodWalk.ofAll(plan).run(scope, step -> {
            List<String> unknown = step.inputStepNames()
                    .filter(name -> isUnknown(plan.step(name), scope))
                    .toList();
            boolean determinesObjects = step.role().hasObjects() || step.role() == Role.DERIVED;
            if (step.role() == Role.EXTERNAL || step.role() == Role.TASK) {
                findings.add(Finding.unknown(step.name() + ": not called, because it has side effects"));
            } else if ((determinesObjects || step.role() == Role.OBSERVED) && !unknown.isEmpty()) {
                findings.add(Finding.unknown(step.name() + ": depends on " + String.join(", ", unknown)));
            } else if (step.role() == Role.OBSERVED) {
                observations.observe(step);
            } else if (determinesObjects) {
                return Optional.of(resolver.withArguments(
                        step,
                        scope,
                        arguments -> step.selectsTarget()
                                ? objects.selectTarget(arguments, scope, resource, added -> annotate(resource, added))
                                : objects.run(arguments, scope, resource, round, membership)));
            }
            return Optional.empty();
        }));
        if (report.conflict() instanceof StaleObjectException conflict && conflict.isCausedByAdoption()) {
            return Optional.empty();
        }
        findings.addAll(membership.preview(scope));
        report = report.and(observations.report()).and(objects.pruners().pruneEventually(resource, scope));
        findings.addAll(toFindings(objects.placements().nameTargets(report, scope)));
        return Optional.of(findings);
    }

    /** Nothing reads the resource after its preview. */
    private static void annotate(HasMetadata resource, Map<String, String> added) {
        Map<String, String> annotations =
                new HashMap<>(Objects.requireNonNullElse(resource.getMetadata().getAnnotations(), Map.of()));
        annotations.putAll(added);
        resource.getMetadata().setAnnotations(annotations);
    }

    /** The methods that take a failed observation still run, as they would in a reconciliation. */
    private static boolean isUnknown(Step step, StepScope scope) {
        return step.role() == Role.OBSERVED
                ? scope.resultOf(step.name()) == null
                : scope.permitOf(step) == Permit.NOTHING;
    }

    List<Finding> previewDeleted(Key key) {
        objects.home().pruner().deleteLeftovers(key);
        return List.of();
    }

    /** Previews the finalization of a resource that the selector no longer matches. */
    List<Finding> previewUnselected(HasMetadata resource) {
        if (installation.ownerOfUnselected(resource, false) != InstallationMark.Owner.THIS_INSTALLATION) {
            return List.of(Finding.unknown(
                    "left as it is, because it is outside the selector and may belong to another installation"));
        }
        if (resource.isMarkedForDeletion() || Annotations.isPaused(resource)) {
            return preview(resource);
        }
        FinalizationStage.Cause cause = FinalizationStage.Cause.forUnselected(plan, resource);
        if (cause == FinalizationStage.Cause.SUSPENDED) {
            return List.of(Finding.unknown(installation.describeUnselected().message()));
        }
        List<Finding> findings = new ArrayList<>();
        for (FinalizationStage stage : finalization.plan(resource, cause)) {
            switch (stage) {
                case DELETE_DEPENDENTS, TEAR_DOWN ->
                    findings.addAll(toFindings(objects.pruners().deleteAll(resource, true)));
                case CLEAN_UP ->
                    plan.steps(Role.CLEANUP)
                            .forEach(step -> findings.add(new Finding(
                                    Finding.Type.DELETE,
                                    "the external resources of %s, because the selector no longer matches"
                                            .formatted(step.name()),
                                    List.of())));
                default -> {} // changes only finalizers
            }
        }
        return findings;
    }

    private static List<Finding> toFindings(Report report) {
        return report.problems().stream()
                .map(problem -> problem.severity() == Severity.WAITING
                        ? Finding.unknown(problem.toString())
                        : Finding.error(problem.toString()))
                .toList();
    }
}
