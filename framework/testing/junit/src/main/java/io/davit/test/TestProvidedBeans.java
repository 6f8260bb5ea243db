package io.davit.test;

import io.davit.operator.Operator;
import io.davit.operator.client.ResourceController;
import io.davit.operator.controller.Controller;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.bean.override.BeanOverrideHandler;
import org.springframework.util.ClassUtils;

/**
 * The beans that a test provides, by name. They represent external systems, which survive a crash of the application.
 */
record TestProvidedBeans(Map<String, Object> beansByName) implements BeanFactoryPostProcessor {

    /** Collects bean overrides such as {@code @TestBean} and the beans of test configurations, except operators. */
    static TestProvidedBeans of(Class<?> test, ConfigurableListableBeanFactory beans) {
        Map<String, Object> byName = new LinkedHashMap<>();
        Stream.concat(
                        BeanOverrideHandler.forTestClass(test).stream()
                                .flatMap(each -> overriddenBeanNames(each, beans)),
                        Arrays.stream(beans.getBeanDefinitionNames())
                                .filter(name -> isDeclaredByTest(test, name, beans)))
                .forEach(name -> byName.put(name, beans.getBean(name)));
        return new TestProvidedBeans(byName);
    }

    private static Stream<String> overriddenBeanNames(
            BeanOverrideHandler override, ConfigurableListableBeanFactory beans) {
        String beanName = override.getBeanName();
        if (beanName != null) {
            return Stream.of(beanName);
        }
        List<String> names = List.of(beans.getBeanNamesForType(override.getBeanType()));
        Field field = override.getField();
        return field != null && names.contains(field.getName()) ? Stream.of(field.getName()) : names.stream();
    }

    private static boolean isDeclaredByTest(Class<?> test, String name, ConfigurableListableBeanFactory beans) {
        String factory = beans.getBeanDefinition(name).getFactoryBeanName();
        Class<?> configuration = factory == null ? null : beans.getType(factory, false);
        Class<?> type = beans.getType(name, false);
        return configuration != null
                && type != null
                && (AnnotatedElementUtils.hasAnnotation(configuration, TestConfiguration.class)
                        || ClassUtils.getUserClass(configuration).getNestHost() == test.getNestHost())
                && !AnnotatedElementUtils.hasAnnotation(type, Operator.class)
                && !Reconciler.class.isAssignableFrom(type)
                && !ResourceController.class.isAssignableFrom(type)
                && !Controller.class.isAssignableFrom(type);
    }

    /** Spring does not post-process the beans that are registered as instances. */
    TestProvidedBeans processedBy(BeanFaults faults) {
        Map<String, Object> processed = new LinkedHashMap<>(beansByName);
        processed.replaceAll((name, bean) -> faults.postProcessAfterInitialization(bean, name));
        return new TestProvidedBeans(processed);
    }

    /** Registers the beans in another context, which does not close them. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        beansByName.forEach((name, bean) -> {
            ((DefaultListableBeanFactory) beans).destroySingleton(name);
            beans.registerSingleton(name, bean);
        });
    }
}
