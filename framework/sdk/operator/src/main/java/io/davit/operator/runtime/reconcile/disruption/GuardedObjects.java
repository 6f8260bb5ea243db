package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.ApplyForecast;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.reconcile.dependent.ChangePlanner;
import io.davit.operator.runtime.reconcile.dependent.DesiredRound;
import io.davit.operator.runtime.reconcile.disruption.Member.Trait;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Calls guarded {@code @Desired} methods, and reads their members. */
public record GuardedObjects(
        OperatorPlan plan,
        ChangePlanner planner,
        ObjectMembers objects,
        @Nullable StatefulSetMembers statefulSets) {

    DesiredMembers call(Arguments arguments, StepScope scope, HasMetadata owner, DesiredRound round) throws Exception {
        List<DesiredObject<?>> desired = planner.call(arguments, scope, owner, round);
        if (desired.size() > Roster.MAX_MEMBERS) {
            throw new InvalidResultException("%s has a guard, which supports at most %d members"
                    .formatted(desired.getFirst().methodName(), Roster.MAX_MEMBERS));
        }
        MemberForm form = formOf(arguments.step());
        Map<Key, DesiredMembers.Item> items = new LinkedHashMap<>();
        desired.forEach(each -> items.put(each.key(), new DesiredMembers.Item(each, form.stamp(each))));
        return new DesiredMembers(arguments.permit().and(round.gate().permitOf(arguments.step())), items);
    }

    StepOutcome apply(Arguments arguments, DesiredMembers desired, Roster roster) {
        return formOf(arguments.step()).apply(arguments, desired.items().values(), roster);
    }

    public ApplyForecast forecast(Step step, DesiredObject<?> desired) {
        return formOf(step).forecast(step, desired);
    }

    MemberGroup read(Step step, StepScope scope, Roster roster, DesiredMembers desired, MemberMemory memory) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        Trait.NEEDS_JOIN.addIf(plan.findMemberStep(Role.JOIN, step).isPresent(), traits);

        return formOf(step).read(new MemberForm.Query(step, scope, roster, desired, traits, memory));
    }

    Optional<String> revisionOf(DesiredMembers desired) {
        return desired.revision(planner.api(), plan.name());
    }

    private MemberForm formOf(Step step) {
        return plan.guardsPodsOf(step) ? Objects.requireNonNull(statefulSets) : objects;
    }
}
