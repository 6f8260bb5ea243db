package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.reconcile.dependent.ChangePlanner;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Calls a guarded {@code @Desired} method, and returns its members. */
public record GuardedObjects(
        OperatorPlan plan,
        ChangePlanner planner,
        ObjectMembers objects,
        @Nullable StatefulSetMembers statefulSets) {

    MemberGroup call(Arguments arguments, StepScope scope, HasMetadata owner, Map<String, String> claims)
            throws Exception {
        Step step = arguments.step();
        List<DesiredObject<?>> desired = planner.call(arguments, scope, owner, claims);
        if (desired.size() > Roster.MAX_MEMBERS) {
            throw new InvalidResultException("%s has a guard, which supports at most %d members"
                    .formatted(desired.getFirst().methodName(), Roster.MAX_MEMBERS));
        }
        Set<Member.Trait> traits = EnumSet.noneOf(Member.Trait.class);
        Member.Trait.NEEDS_JOIN.addIf(plan.findMemberStep(Role.JOIN, step).isPresent(), traits);
        Member.Trait.UNCERTAIN.addIf(!arguments.complete(), traits);
        return plan.guardsPodsOf(step)
                ? Objects.requireNonNull(statefulSets).group(arguments, desired, traits, scope.now())
                : objects.group(arguments, desired, traits, scope);
    }
}
