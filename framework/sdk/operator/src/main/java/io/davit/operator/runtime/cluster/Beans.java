package io.davit.operator.runtime.cluster;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.controller.Controller;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.util.Collection;
import java.util.Map;

/**
 * What an application wants to run.
 *
 * @param operators annotated beans with what their classes say
 * @param controllers beans that reconcile keys
 * @param reconcilers beans that are java-operator-sdk's own kind of reconciler
 */
public record Beans(
        Map<OperatorPlan, Object> operators,
        Collection<Controller> controllers,
        Collection<Reconciler<?>> reconcilers) {

    public boolean isEmpty() {
        return operators.isEmpty() && controllers.isEmpty() && reconcilers.isEmpty();
    }
}
