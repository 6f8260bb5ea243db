package io.davit.operator.runtime.boot;

import io.javaoperatorsdk.operator.api.config.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.config.dependent.DependentResourceSpec;
import io.javaoperatorsdk.operator.api.reconciler.dependent.DependentResource;
import io.javaoperatorsdk.operator.api.reconciler.dependent.DependentResourceFactory;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;

/**
 * Creates the dependent resources of java-operator-sdk workflows with dependency injection. Each workflow gets its own
 * instances, because they hold its event sources.
 */
record AutowiredDependents(AutowireCapableBeanFactory beanFactory)
        implements DependentResourceFactory<ControllerConfiguration<?>, DependentResourceSpec<?, ?, ?>> {

    @Override
    public DependentResource<?, ?> createFrom(
            DependentResourceSpec<?, ?, ?> spec, ControllerConfiguration<?> configuration) {
        DependentResource<?, ?> dependent = create(spec);
        configure(dependent, spec, configuration);
        return dependent;
    }

    @Override
    public Class<?> associatedResourceType(DependentResourceSpec<?, ?, ?> spec) {
        return create(spec).resourceType();
    }

    private DependentResource<?, ?> create(DependentResourceSpec<?, ?, ?> spec) {
        return beanFactory.createBean(spec.getDependentResourceClass());
    }
}
