package io.davit.test;

import io.davit.operator.Operator;
import io.davit.operator.Webhook;
import io.davit.operator.client.ResourceController;
import io.davit.operator.controller.Controller;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Removes all operator and webhook beans except the selected ones. Controller beans are removed only if one is selected.
 *
 * @param selectedClasses empty for all
 */
record OperatorSelection(List<Class<?>> selectedClasses) implements BeanFactoryPostProcessor {

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (selectedClasses.isEmpty()) {
            return;
        }
        List<Class<?>> missing = new ArrayList<>(selectedClasses);
        List<String> others = new ArrayList<>();
        boolean choosesControllers = selectedClasses.stream().anyMatch(OperatorSelection::isController);
        for (String name : beans.getBeanDefinitionNames()) {
            Class<?> type = beans.getType(name, false);
            if (type != null && (isOperator(type) || (choosesControllers && isController(type)))) {
                if (selectedClasses.stream().anyMatch(each -> each.isAssignableFrom(type))) {
                    missing.removeIf(each -> each.isAssignableFrom(type));
                } else {
                    others.add(name);
                }
            }
        }
        if (!missing.isEmpty()) {
            throw new IllegalStateException(
                    "@OperatorTest names %s, but the application has no such operator; it has %s"
                            .formatted(simpleNames(missing), others));
        }
        others.forEach(((BeanDefinitionRegistry) beans)::removeBeanDefinition);
    }

    private static boolean isOperator(Class<?> type) {
        return AnnotatedElementUtils.hasAnnotation(type, Operator.class)
                || AnnotatedElementUtils.hasAnnotation(type, Webhook.class)
                || Reconciler.class.isAssignableFrom(type);
    }

    private static boolean isController(Class<?> type) {
        return Controller.class.isAssignableFrom(type) || ResourceController.class.isAssignableFrom(type);
    }

    private static List<String> simpleNames(List<Class<?>> types) {
        return types.stream().map(Class::getSimpleName).toList();
    }
}
