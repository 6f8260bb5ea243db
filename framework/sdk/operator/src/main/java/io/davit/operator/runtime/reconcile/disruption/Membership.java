package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.preview.Finding;
import io.davit.operator.runtime.reconcile.dependent.DeletionPlanner;
import io.davit.operator.runtime.reconcile.dependent.ObjectId;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Outcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The guarded methods of a resource in one reconciliation or preview. */
public final class Membership {
    private final OperatorPlan plan;
    private final GuardedObjects guarded;
    private final RosterAnnotation rosters;
    private final DeletionPlanner deletions;
    private final Map<Step, MemberGroup> groups = new LinkedHashMap<>();

    public Membership(OperatorPlan plan, GuardedObjects guarded, RosterAnnotation rosters, DeletionPlanner deletions) {
        this.plan = plan;
        this.guarded = guarded;
        this.rosters = rosters;
        this.deletions = deletions;
    }

    /** Runs the step of a guarded method. Its disruptions are left to the end of the reconciliation. */
    public Outcome run(Arguments arguments, StepScope scope, HasMetadata owner, Map<String, String> claims)
            throws Exception {
        Roster roster = rosters.read(owner);
        MemberGroup group = guarded.call(arguments, scope, owner, claims);
        Outcome outcome = group.apply(roster);
        groups.put(arguments.step(), group);
        if (!(outcome.result() instanceof StepResult.Objects result)) {
            return outcome;
        }
        List<Member> members = group.snapshot(roster);
        Problem progress = Procedure.findProgress(DisruptionPlanner.synchronize(roster, members), members)
                .orElse(null);
        return new Outcome(new StepResult.Objects(result.objects(), result.complete(), progress), outcome.report());
    }

    /** Returns why a task may not start, if a member is being disrupted. */
    public Optional<Problem> findDisruption(Step task, HasMetadata owner) {
        return plan.has(Role.GUARD) && rosters.read(owner).isDisrupted()
                ? Optional.of(new Problem(
                        task.name(), Severity.WAITING, "Progressing", "waits for the disruption of a member to end"))
                : Optional.empty();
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
    public List<Finding> preview(HasMetadata owner) {
        List<Finding> findings = new ArrayList<>();
        if (groups.isEmpty()) {
            return findings;
        }
        Roster stored = rosters.read(owner);
        List<Member> members = snapshot(stored);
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

    Map<Step, MemberGroup> groups() {
        return groups;
    }

    List<Member> snapshot(Roster roster) {
        return groups.values().stream()
                .flatMap(group -> group.snapshot(roster).stream())
                .toList();
    }
}
