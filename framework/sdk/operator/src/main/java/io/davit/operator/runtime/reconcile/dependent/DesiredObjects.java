package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.Resources;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Shape.Cardinality;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.ComponentSettings;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.apply.RunningJobs;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Runs {@code @Desired} methods: each call yields a list of changes, which is then carried out. */
public record DesiredObjects(
        OperatorPlan plan,
        OwnershipMetadata metadata,
        DependentCaches caches,
        ChangePlanner planner,
        ChangeExecutor executor) {

    /** Adopts the resource's orphans and records {@code keep}, whether or not the selected methods can run. */
    public Report adoptExisting(HasMetadata owner, Predicate<Step> methods) {
        List<Report> reports = new ArrayList<>();
        plan.steps(Role.DESIRED).filter(methods).forEach(step -> {
            ComponentSettings settings = ComponentSettings.of(plan, step);
            for (HasMetadata object : liveObjects(owner, step)) {
                // A kept object loses that protection only when a method without keep returns it.
                if (settings.keep() || !metadata.isRetained(object, settings)) {
                    try {
                        reports.add(executor.adopt(step, settings, object, owner));
                    } catch (KubernetesClientException e) {
                        reports.add(Failure.of(owner, step.name(), e).report());
                    }
                }
            }
        });
        return Report.of(reports);
    }

    public List<? extends HasMetadata> liveObjects(HasMetadata owner, Step step) {
        return caches.listDependents(owner, step);
    }

    /**
     * Like {@link #liveObjects}, but also has those that the method has yet to adopt. Only its result names them, so they
     * are recognized by their kind, their owner and the method's default name.
     *
     * @throws Waiting if that does not tell which are the method's
     */
    public List<? extends HasMetadata> liveOrUnadoptedObjects(HasMetadata owner, Step step) {
        List<? extends HasMetadata> live = liveObjects(owner, step);
        if (!live.isEmpty()) {
            return live;
        }
        List<HasMetadata> candidates = step.kinds().stream()
                .flatMap(type -> planner.ownership().fetchUnadopted(type, owner).stream())
                .filter(object -> plan.steps(Role.DESIRED)
                        .noneMatch(other -> !other.equals(step) && hasDefaultName(object, other, owner)))
                .toList();
        List<HasMetadata> named = candidates.stream()
                .filter(object -> hasDefaultName(object, step, owner))
                .toList();
        if (named.isEmpty() && !candidates.isEmpty()) {
            throw new Waiting(
                    "NotAdopted",
                    "it is unknown which of these objects %s returns: %s; label those that it returns with %s=%s, or remove the owner references if it returns none"
                            .formatted(
                                    step.name(),
                                    candidates.stream().map(Kind::describe).collect(Collectors.joining(", ")),
                                    metadata.componentLabelKey(),
                                    step.desiredAnnotation().value()));
        }
        return named;
    }

    private static boolean hasDefaultName(HasMetadata object, Step step, HasMetadata owner) {
        return step.resultShape().cardinality() != Cardinality.LIST
                && step.kinds().contains(object.getClass())
                && Resources.name(object)
                        .equals(Resources.name(owner, step.desiredAnnotation().value(), object.getClass()));
    }

    /**
     * Calls the method and applies its result. Only a method that takes its previous result is called a second time,
     * if that result has changed: it may keep the password of an adopted Secret, or schedule the renewal of a
     * certificate that it has just created.
     */
    public StepOutcome run(Arguments arguments, StepScope scope, HasMetadata owner, DesiredRound round)
            throws Exception {
        Step step = arguments.step();
        List<Change> changes = planChanges(arguments, scope, owner, round);
        if (!step.hasPreviousResultParameter()) {
            return executor.execute(arguments, changes);
        }
        Report adoptions = adoptOnly(step, changes, owner);
        if (!adoptions.actions().isEmpty()) {
            return runAgain(planner.withPreviousResult(arguments, liveObjects(owner, step)), scope, owner, round)
                    .after(adoptions)
                    .and(Requeue.IMMEDIATELY);
        }
        StepOutcome first = executor.execute(arguments, changes);
        if (plan.dependsOnObservation(step)) {
            // An observation permits one change. The next reconciliation makes another.
            return first.report().actions().isEmpty() ? first : first.and(Requeue.IMMEDIATELY);
        }
        return first.result() instanceof StepResult.Objects applied
                        && !first.report().actions().isEmpty()
                ? runAgain(planner.withPreviousResult(arguments, applied.objects()), scope, owner, round)
                        .after(first.report())
                : first;
    }

    private StepOutcome runAgain(Arguments arguments, StepScope scope, HasMetadata owner, DesiredRound round) {
        try {
            return executor.execute(arguments, planChanges(arguments, scope, owner, round));
        } catch (Exception e) {
            return Failure.of(owner, arguments.step().name(), e).outcome();
        }
    }

    private List<Change> planChanges(Arguments arguments, StepScope scope, HasMetadata owner, DesiredRound round)
            throws Exception {
        List<DesiredObject<?>> desired = planner.call(arguments, scope, owner, round);
        if (arguments.step().desiredAnnotation().once()) {
            // Pruning would stop a Job that is no longer returned, and one with another name would run beside it.
            Set<Key> returned = desired.stream().map(DesiredObject::key).collect(Collectors.toSet());
            boolean pruned = arguments.permit().allows(Permit.DELETE)
                    && !arguments.step().desiredAnnotation().keep();
            RunningJobs jobs = new RunningJobs(planner.api(), metadata.location());
            liveObjects(owner, arguments.step()).stream()
                    .filter(job -> !returned.contains(Key.of(job)))
                    .forEach(pruned ? jobs::requireDeletable : jobs::awaitEnd);
        }
        return desired.stream()
                .map(each -> planChange(each, arguments, scope.now()))
                .toList();
    }

    private Change planChange(DesiredObject<?> desired, Arguments arguments, Instant now) {
        if (desired.object() instanceof Pod
                && ComponentSettings.of(plan, arguments.step()).recreate()
                && desired.cache().get(desired.key()).orElse(null) instanceof Pod pod
                && FinishedPods.hasFinished(pod)
                && !pod.isMarkedForDeletion()
                && metadata.isReplaceable(pod, desired.resource())) {
            return new Change.ReplacePod(pod, desired, FinishedPods.replacementDelay(pod, now));
        }
        return planner.plan(desired);
    }

    private Report adoptOnly(Step step, List<Change> changes, HasMetadata owner) {
        List<Report> reports = new ArrayList<>();
        for (Change change : changes) {
            if (change instanceof Change.Adopt adoption) {
                reports.add(executor.adopt(step, adoption.desired().settings(), adoption.live(), owner));
            }
        }
        return Report.of(reports);
    }
}
