package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Permit;
import java.util.List;

/** Decides which of the objects that a method has returned are applied now. */
@FunctionalInterface
public interface UpdateGate {

    /** Returns the objects to go on with. One that must stay as it is appears as the method's previous result. */
    List<DesiredObject<?>> admit(Arguments arguments, List<DesiredObject<?>> result);

    /** Returns what the admitted objects of a method permit for its members. */
    default Permit permitOf(Step step) {
        return Permit.DELETE;
    }
}
