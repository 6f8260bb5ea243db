package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ValueCopy;
import io.davit.operator.runtime.reconcile.component.Component;
import io.davit.operator.runtime.reconcile.dependent.DesiredObjects;
import io.davit.operator.runtime.reconcile.dependent.DesiredRound;
import io.davit.operator.runtime.reconcile.dependent.PartialObjects;
import io.davit.operator.runtime.reconcile.disruption.GuardedObjects;
import io.davit.operator.runtime.reconcile.disruption.Membership;
import io.davit.operator.runtime.reconcile.placement.ClusterObjects;
import io.davit.operator.runtime.reconcile.placement.Placements;
import io.davit.operator.runtime.reconcile.placement.Pruners;
import io.davit.operator.runtime.reconcile.placement.TargetSelection;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Runs the steps that determine Kubernetes objects. A reconciliation and an upgrade preview share them. */
public record ObjectSteps(
        OperatorPlan plan, MethodInvoker invoker, Placements placements, PartialObjects partial, GuardedObjects guarded)
        implements Component {

    public ClusterObjects home() {
        return placements.home();
    }

    public Pruners pruners() {
        return new Pruners(placements);
    }

    public StepOutcome run(
            Arguments arguments, StepScope scope, HasMetadata owner, DesiredRound round, Membership membership)
            throws Exception {
        return switch (arguments.step().role()) {
            case DESIRED -> runDesired(arguments, scope, owner, round, membership);
            case PARTIAL -> partial.run(arguments, scope);
            default -> runReadOnly(arguments, scope, owner);
        };
    }

    /** @param annotate adds annotations to the resource, which later steps must see */
    public StepOutcome selectTarget(
            Arguments arguments, StepScope scope, HasMetadata owner, Consumer<Map<String, String>> annotate)
            throws Exception {
        return new TargetSelection(placements)
                .select(arguments.step(), runReadOnly(arguments, scope, owner), owner, annotate);
    }

    /** Runs a {@code @Related} or a {@code @Derived} method, or finds the objects of a {@code partial} one. */
    public StepOutcome runReadOnly(Arguments arguments, StepScope scope, HasMetadata owner) throws Exception {
        Step step = arguments.step();
        StepOutcome outcome = switch (step.role()) {
            case RELATED ->
                placements
                        .clusterOf(step, owner)
                        .orElseThrow()
                        .related()
                        .resolve(arguments, invoker.callForValue(arguments, scope), invoker.qualifiedName(step));
            case DERIVED -> derive(arguments, scope);
            case PARTIAL -> partial.findTargets(arguments, scope);
            default -> throw new IllegalArgumentException(step + " has no objects");
        };
        return arguments.cause() instanceof Problem cause
                ? StepOutcome.of(heldBack(step, outcome.result(), cause))
                : outcome;
    }

    /** The value may be a part of the resource's copy, which later methods receive too. */
    private StepOutcome derive(Arguments arguments, StepScope scope) throws Exception {
        Object value = new ValueCopy(home().desired().planner().api()).of(invoker.callForValue(arguments, scope));
        return StepOutcome.of(new StepResult.Value(value, arguments.permit()));
    }

    /** What follows from a change that is held back serves only repairs too. */
    private static StepResult heldBack(Step step, StepResult result, Problem cause) {
        return switch (result) {
            case StepResult.Absent absent
            when !step.relatedAnnotation().required() -> new StepResult.HeldBack(cause, absent.others());
            case StepResult.Objects found -> new StepResult.HeldBack(cause, found.objects());
            case StepResult.Value(Object value, Permit ignored)
            when value != null -> new StepResult.HeldBack(cause, Arguments.asList(value));
            default -> new StepResult.Unavailable(cause);
        };
    }

    /** A method that fails, as for an invalid value, has the same effect on others as a change that is rejected. */
    private StepOutcome runDesired(
            Arguments arguments, StepScope scope, HasMetadata owner, DesiredRound round, Membership membership) {
        Step step = arguments.step();
        ClusterObjects cluster = placements.clusterOf(step, owner).orElseThrow();
        DesiredObjects desired = cluster.desired();
        try {
            if (step.hasPreviousResultParameter() || step.desiredAnnotation().once()) {
                cluster.requireKnown(step, owner);
            }
            return plan.isGuarded(step)
                    ? membership.run(arguments, scope, owner, round)
                    : desired.run(arguments, scope, owner, round);
        } catch (Exception e) {
            Failure failure = Failure.of(scope.resource(), step.name(), e);
            List<? extends HasMetadata> live = desired.liveObjects(owner, step);
            return failure.type() == Failure.Type.WAITING || live.isEmpty()
                    ? failure.outcome()
                    : new StepOutcome(new StepResult.HeldBack(failure.problem(), live), failure.report());
        }
    }

    public Report adoptExisting(HasMetadata owner) {
        return placements.adoptExisting(owner);
    }

    public List<?> previousResult(HasMetadata owner, Step step) {
        return step.role() == Role.DESIRED ? placements.liveObjects(owner, step) : List.of();
    }

    /** Returns the awaited {@code @Desired} methods whose result is unknown, with their live objects. */
    List<PresumedReadiness.Unchecked> findUnchecked(HasMetadata owner, StepScope scope) {
        List<PresumedReadiness.Unchecked> methods = new ArrayList<>();
        plan.steps(Role.DESIRED).forEach(step -> {
            if (scope.resultOf(step.name()) instanceof StepResult.Unknown unknown
                    && step.desiredAnnotation().awaited()) {
                List<? extends HasMetadata> live = placements
                        .findAvailableClusterOf(step, owner)
                        .<List<? extends HasMetadata>>map(
                                cluster -> cluster.desired().liveObjects(owner, step))
                        .orElse(List.of());
                methods.add(new PresumedReadiness.Unchecked(step, unknown.cause(), live));
            }
        });
        return methods;
    }

    Report prune(HasMetadata owner, StepScope scope, Membership membership, Predicate<HasMetadata> held) {
        return pruners()
                .prune(
                        owner,
                        scope,
                        dependents -> membership.retention(owner, dependents).or(held));
    }

    /** Discards what is cached for a resource. */
    @Override
    public void forget(Key resource) {
        home().related().releaseReferences(resource);
        placements.connections().forget(resource);
        placements.annotation().forget(resource);
        partial.forget(resource);
    }
}
