package io.davit.operator.runtime.cluster;

import io.davit.operator.controller.Controller;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.reconcile.startup.ObjectSettings;
import io.davit.operator.runtime.reconcile.step.ExternalCallInterceptor;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.dependent.DependentResourceFactory;
import java.util.Collection;
import java.util.Map;

/**
 * The beans that the runtime runs.
 *
 * @param operators the {@code @Operator} beans by their plans
 * @param controllers the key-based controllers
 * @param reconcilers the java-operator-sdk reconcilers
 * @param dependentResourceFactory creates the dependent resources of their workflows
 */
public record OperatorBeans(
        Map<OperatorPlan, Object> operators,
        Collection<Controller> controllers,
        Collection<Reconciler<?>> reconcilers,
        DependentResourceFactory<?, ?> dependentResourceFactory,
        JosdkCustomizers josdkCustomizers,
        ExternalCallInterceptor externalCallInterceptor,
        ObjectSettings objectSettings) {

    public OperatorBeans(
            Map<OperatorPlan, Object> operators,
            Collection<Controller> controllers,
            Collection<Reconciler<?>> reconcilers) {
        this(
                operators,
                controllers,
                reconcilers,
                DependentResourceFactory.DEFAULT,
                JosdkCustomizers.NONE,
                ExternalCallInterceptor.NONE,
                ObjectSettings.NONE);
    }

    public OperatorBeans withObjectSettings(ObjectSettings other) {
        return new OperatorBeans(
                operators,
                controllers,
                reconcilers,
                dependentResourceFactory,
                josdkCustomizers,
                externalCallInterceptor,
                other);
    }

    public boolean isEmpty() {
        return operators.isEmpty() && controllers.isEmpty() && reconcilers.isEmpty();
    }
}
