package io.davit.test;

import io.davit.generator.josdk.Reconcilers;
import io.davit.operator.ControllerFor;
import io.davit.operator.Operator;
import io.davit.operator.Webhook;
import io.davit.operator.plan.ConvertedVersions;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.WebhookPlan;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.GenericTypeResolver;
import org.springframework.util.ClassUtils;

/**
 * The kinds that an application's operators use.
 *
 * @param primaryKinds the kinds that they reconcile or convert
 * @param secondaryKinds the kinds that their methods create, reference or validate
 * @param convertedKinds the kinds that have a conversion webhook
 * @param beanClasses the classes of all beans
 */
record OperatorKinds(
        Set<Class<? extends HasMetadata>> primaryKinds,
        Set<Class<? extends HasMetadata>> secondaryKinds,
        Set<Class<? extends HasMetadata>> convertedKinds,
        Set<Class<?>> beanClasses) {

    static OperatorKinds of(ConfigurableListableBeanFactory beans) {
        OperatorKinds kinds = new OperatorKinds(
                new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
        for (String name : beans.getBeanDefinitionNames()) {
            Class<?> type = beans.getType(name, false);
            if (type != null) {
                kinds.addKindsOf(ClassUtils.getUserClass(type));
            }
        }
        kinds.secondaryKinds().removeAll(kinds.primaryKinds());
        return kinds;
    }

    private void addKindsOf(Class<?> bean) {
        beanClasses.add(bean);
        if (bean.isAnnotationPresent(Operator.class)) {
            OperatorPlan plan = OperatorPlan.of(bean);
            primaryKinds.add(plan.resource());
            // An untyped kind has no schema, and must not replace a model class in the test's serialization.
            plan.steps().stream()
                    .flatMap(step -> step.kinds().stream())
                    .filter(kind -> !GenericKubernetesResource.class.isAssignableFrom(kind))
                    .forEach(secondaryKinds::add);
        }
        if (bean.isAnnotationPresent(ControllerFor.class)) {
            primaryKinds.add(bean.getAnnotation(ControllerFor.class).value());
        }
        if (bean.isAnnotationPresent(Webhook.class)) {
            WebhookPlan.of(bean)
                    .steps()
                    .forEach(step -> addIfResource(secondaryKinds, step.method().getParameterTypes()[0]));
        }
        typeArguments(bean, Reconciler.class).forEach(kind -> addIfResource(primaryKinds, kind));
        Reconcilers.dependentsOf(bean)
                .filter(Reconcilers.Dependent::isTypedKubernetesResource)
                .forEach(dependent -> addIfResource(secondaryKinds, dependent.kind()));
        ConvertedVersions.declaredBy(bean).flatMap(ConvertedVersions::classes).forEach(kind -> {
            addIfResource(primaryKinds, kind);
            addIfResource(convertedKinds, kind);
        });
    }

    private static Stream<Class<?>> typeArguments(Class<?> bean, Class<?> implemented) {
        return implemented.isAssignableFrom(bean)
                ? Stream.ofNullable(GenericTypeResolver.resolveTypeArguments(bean, implemented))
                        .flatMap(Stream::of)
                : Stream.empty();
    }

    private static void addIfResource(Set<Class<? extends HasMetadata>> kinds, Class<?> type) {
        if (HasMetadata.class.isAssignableFrom(type)) {
            kinds.add(type.asSubclass(HasMetadata.class));
        }
    }
}
