package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.preview.Finding;
import io.davit.operator.runtime.reconcile.dependent.DeletionPlanner;
import io.davit.operator.runtime.reconcile.dependent.DesiredRound;
import io.davit.operator.runtime.reconcile.dependent.ObjectId;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The guarded methods of a resource in one reconciliation or preview. */
public final class Membership {
    private final OperatorPlan plan;
    private final GuardedObjects guarded;
    private final ArgumentResolver resolver;
    private final RosterAnnotation rosters;
    private final DeletionPlanner deletions;
    private final MemberMemory memory;
    private final Consumer<Roster> store;
    private final Map<Step, DesiredMembers> desiredByMethod = new LinkedHashMap<>();
    private final Set<Step> called = new HashSet<>();

    public Membership(
            OperatorPlan plan,
            GuardedObjects guarded,
            ArgumentResolver resolver,
            RosterAnnotation rosters,
            DeletionPlanner deletions,
            MemberMemory memory,
            Consumer<Roster> store) {
        this.plan = plan;
        this.guarded = guarded;
        this.resolver = resolver;
        this.rosters = rosters;
        this.deletions = deletions;
        this.memory = memory;
        this.store = store;
    }

    /** Runs the step of a guarded method. Its disruptions are left to the end of the reconciliation. */
    public StepOutcome run(Arguments arguments, StepScope scope, HasMetadata owner, DesiredRound round)
            throws Exception {
        Roster stored = rosters.read(owner);
        if (arguments.permit().allows(Permit.UPDATE)) {
            called.add(arguments.step());
        }
        DesiredMembers desired = guarded.call(arguments, scope, owner, round);
        Roster roster = admitFirstMembers(arguments.step(), scope, stored, desired);
        StepOutcome outcome = apply(arguments, desired, roster);
        if (!(outcome.result() instanceof StepResult.Objects result)) {
            return outcome;
        }
        List<Member> members = read(arguments.step(), scope, roster).members();
        Problem progress = Procedure.findProgress(DisruptionPlanner.synchronize(roster, members), members)
                .orElse(null);
        return new StepOutcome(new StepResult.Objects(result.objects(), result.permit(), progress), outcome.report());
    }

    /**
     * Stores the first members before any is created, so that members without a roster are never the work of an interrupted
     * bootstrap. A StatefulSet records them in its size.
     */
    private Roster admitFirstMembers(Step step, StepScope scope, Roster stored, DesiredMembers desired) {
        if (plan.guardsPodsOf(step) || !desired.isKnown() || !stored.isBootstrapping(RosterAnnotation.groupOf(step))) {
            return stored;
        }
        Roster roster = DisruptionPlanner.synchronize(
                stored, guarded.read(step, scope, stored, desired, memory).members());
        if (!roster.equals(stored)) {
            store.accept(roster);
        }
        return roster;
    }

    /**
     * Lets a rollback through while its method waits. What the method waits for may need all members, so a member that
     * is not ready may return to the revision that all of them were last ready with. The others stay as they are.
     */
    public Report rollBack(Step step, StepScope scope, HasMetadata owner) {
        Roster roster = rosters.read(owner);
        String group = RosterAnnotation.groupOf(step);
        if (called.contains(step)
                || !roster.settled().containsKey(group)
                || read(step, scope, roster).members().stream()
                        .allMatch(each -> each.health() == Member.Health.READY)) {
            return Report.EMPTY;
        }
        return EarlyCall.attempt(resolver, guarded, step, scope, owner)
                .filter(call -> roster.isSettledAt(group, guarded.revisionOf(call.result())))
                .map(call -> apply(call.arguments(), call.result(), roster).report())
                .orElse(Report.EMPTY);
    }

    private StepOutcome apply(Arguments arguments, DesiredMembers desired, Roster roster) {
        StepOutcome outcome = guarded.apply(arguments, desired, roster);
        // The pods of a StatefulSet get its stored template, whatever the method has returned.
        boolean stored = outcome.result() instanceof StepResult.Objects || !plan.guardsPodsOf(arguments.step());
        desiredByMethod.put(arguments.step(), stored ? desired : new DesiredMembers(Permit.CREATE, desired.items()));
        return outcome;
    }

    /** Returns why a task may not start, if a member is being disrupted. */
    public Optional<Problem> findDisruption(Step task, HasMetadata owner) {
        return plan.has(Role.GUARD) && rosters.read(owner).isDisrupted()
                ? Optional.of(new Problem(
                        task.name(),
                        Severity.WAITING,
                        Problem.PROGRESSING,
                        "waits for the disruption of a member to end"))
                : Optional.empty();
    }

    /** Returns a member of each method that is not ready and has a remedy. */
    public List<StuckMember> findStuckMembers(StepScope scope, HasMetadata owner) {
        if (desiredByMethod.isEmpty()) {
            return List.of();
        }
        Roster roster = rosters.read(owner);
        return desiredByMethod.keySet().stream()
                .flatMap(step -> StuckMember.find(
                        RosterAnnotation.groupOf(step),
                        read(step, scope, roster).members(),
                        roster,
                        guarded.revisionOf(desiredOf(step)),
                        rosters.commandsFor(owner))
                        .stream())
                .toList();
    }

    /** Selects the dependents that must not be pruned, because only the procedure removes members. */
    public Predicate<HasMetadata> retention(HasMetadata owner, List<? extends HasMetadata> dependents) {
        if (!plan.has(Role.GUARD)) {
            return object -> false;
        }
        Roster roster = rosters.read(owner);
        Set<ObjectId> existing = dependents.stream().map(ObjectId::of).collect(Collectors.toSet());
        // The PVCs of a missing member are unknown.
        boolean memberMissing = plan.steps(Role.DESIRED)
                .filter(step -> plan.isGuarded(step) && !plan.guardsPodsOf(step))
                .anyMatch(step -> roster.keysOf(RosterAnnotation.groupOf(step))
                        .anyMatch(key ->
                                !existing.contains(new ObjectId(step.kinds().getFirst(), key))));
        return object -> (memberMissing && object instanceof PersistentVolumeClaim)
                || deletions
                        .findStep(object)
                        .filter(step -> plan.isGuarded(step)
                                && (!plan.guardsPodsOf(step) || hasMembers((StatefulSet) object, step, roster)))
                        .isPresent();
    }

    private static boolean hasMembers(StatefulSet set, Step step, Roster roster) {
        return set.getSpec().getReplicas() > 0
                || roster.keysOf(RosterAnnotation.groupOf(step))
                        .anyMatch(pod -> StatefulSetMembers.setOf(pod).equals(Optional.of(Key.of(set))));
    }

    /** Returns the steps that the members need, without calling a guard. */
    public List<Finding> preview(StepScope scope) {
        List<Finding> findings = new ArrayList<>();
        if (desiredByMethod.isEmpty()) {
            return findings;
        }
        Roster stored = rosters.read(scope.resource());
        List<Member> members = desiredByMethod.keySet().stream()
                .flatMap(step -> read(step, scope, stored).members().stream())
                .toList();
        Roster roster = DisruptionPlanner.synchronize(stored, members);
        for (Member member : members) {
            for (Offer.Type step : DisruptionPlanner.neededSteps(roster, member)) {
                Finding.Type type = switch (step) {
                    case ADMIT -> Finding.Type.CREATE;
                    case JOIN -> Finding.Type.CHANGE;
                    case REPLACE -> Finding.Type.REPLACE;
                    case REMOVE -> Finding.Type.DELETE;
                    case RESTART -> Finding.Type.RESTART;
                };
                findings.add(new Finding(type, "member " + member.id().key() + ", one at a time", List.of()));
            }
        }
        return findings;
    }

    /**
     * Reads the members of all guarded methods. The first members of a method are admitted together, so they are left
     * out until it has returned.
     */
    Map<Step, MemberGroup> readAll(StepScope scope, Roster roster) {
        Map<Step, MemberGroup> groups = new LinkedHashMap<>();
        plan.steps(Role.DESIRED)
                .filter(plan::isGuarded)
                .filter(step -> desiredOf(step).isKnown() || !roster.isBootstrapping(RosterAnnotation.groupOf(step)))
                .forEach(step -> groups.put(step, read(step, scope, roster)));
        return groups;
    }

    /** Returns the desired revision of each group whose method has returned. */
    Map<String, String> revisions() {
        Map<String, String> revisions = new HashMap<>();
        desiredByMethod.forEach((step, desired) -> guarded.revisionOf(desired)
                .ifPresent(revision -> revisions.put(RosterAnnotation.groupOf(step), revision)));
        return revisions;
    }

    /** Returns whether the method asks for the revision that all of its members were last ready with. */
    boolean isAtSettledRevision(Step step, Roster roster) {
        return roster.isSettledAt(RosterAnnotation.groupOf(step), guarded.revisionOf(desiredOf(step)));
    }

    /** Returns whether a member may have to wait until the method gets further. A guess restarts none that serves. */
    boolean isWaiting(Step step) {
        return !desiredOf(step).permit().allows(Permit.DELETE);
    }

    MemberMemory memory() {
        return memory;
    }

    private MemberGroup read(Step step, StepScope scope, Roster roster) {
        return guarded.read(step, scope, roster, desiredOf(step), memory);
    }

    private DesiredMembers desiredOf(Step step) {
        return desiredByMethod.getOrDefault(step, DesiredMembers.UNKNOWN);
    }
}
