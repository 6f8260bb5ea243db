package io.davit.webhook.review;

import io.davit.operator.Admission;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.Specs;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** A {@code @Check} or {@code @Defaults} method of a bean. */
record BeanMethod(MethodInvoker invoker, Step step) {

    /** Returns normally if the object is valid, and otherwise throws the method's exception. */
    void check(HasMetadata object, Admission<HasMetadata> admission) throws Exception {
        invoker.call(step, step.isForAdmissionOnly() ? new Object[] {object, admission} : new Object[] {object});
    }

    /** Returns the object with defaults applied. */
    HasMetadata applyDefaults(HasMetadata object) throws Exception {
        Object returned = invoker.call(step, new Object[] {object});
        return returned instanceof HasMetadata resource
                ? resource
                : Specs.withSpec(object, returned, invoker.qualifiedName(step));
    }
}
