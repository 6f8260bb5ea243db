package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.ApplyPlan;
import io.davit.operator.runtime.apply.DesiredObject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;

/** What must happen to one object that a {@code @Desired} method has returned. */
public sealed interface Change {

    /** Returns this change, unless it would update an object of the resource. */
    default Change withoutUpdate() {
        return switch (this) {
            case Apply(ApplyPlan<?> plan)
            when plan.isUpdate() -> new None(plan.live().orElseThrow());
            case Adopt adopt -> new None(adopt.live());
            default -> this;
        };
    }

    /** The live object stays as it is. */
    record None(HasMetadata live) implements Change {}

    /** The object is created or updated. */
    record Apply(ApplyPlan<?> plan) implements Change {}

    /** An existing object becomes a dependent, and is then compared with the desired one. */
    record Adopt(HasMetadata live, DesiredObject<?> desired) implements Change {}

    /**
     * A pod that has ended for good is deleted and created again.
     *
     * @param delay how long that must still wait, if it is positive
     */
    record ReplacePod(Pod live, DesiredObject<?> desired, Duration delay) implements Change {}

    /** The cluster does not serve the object's kind. */
    record KindMissing(Kind<?> kind) implements Change {}
}
