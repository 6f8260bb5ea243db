package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.DesiredObject;
import java.util.List;

/** Decides which of the objects that a method has returned are applied now. */
@FunctionalInterface
public interface UpdateGate {

    /** Returns the objects to go on with. One that must stay as it is appears as the method's previous result. */
    List<DesiredObject<?>> admit(Step step, List<DesiredObject<?>> result);
}
