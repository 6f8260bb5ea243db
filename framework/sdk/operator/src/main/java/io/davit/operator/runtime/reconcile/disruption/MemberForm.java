package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.ApplyForecast;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.Set;

/** The way in which the objects of a guarded method provide its members. */
interface MemberForm {

    /**
     * What is needed to read the members of one method.
     *
     * @param traits those that all of the members have
     */
    record Query(
            Step step,
            StepScope scope,
            Roster roster,
            DesiredMembers desired,
            Set<Member.Trait> traits,
            MemberMemory memory) {

        String group() {
            return RosterAnnotation.groupOf(step);
        }

        HasMetadata resource() {
            return scope.resource();
        }
    }

    /** Returns a returned object as it is applied. */
    HasMetadata stamp(DesiredObject<?> desired);

    /** Applies those of the method's changes that disrupt nothing, and creates what the roster permits. */
    StepOutcome apply(Arguments arguments, Collection<DesiredMembers.Item> items, Roster roster);

    /** Returns what would become of a returned object, once the procedure has taken all of its steps. */
    ApplyForecast forecast(Step step, DesiredObject<?> desired);

    /** Reads the members from the caches, whether or not the method has returned. */
    MemberGroup read(Query query);
}
