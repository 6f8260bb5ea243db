package io.davit.operator.runtime.boot;

import io.davit.model.internal.SpringBootTests;
import io.fabric8.kubernetes.client.Config;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** What an application does with its operators and webhooks. Davit's beans can be injected in every mode. */
public enum OperatorMode {
    /** They run. */
    ENABLED,
    /** They do not run. The client beans use the configured cluster, if there is one. */
    DISABLED,
    /** The application prints what its operators would change, and exits. The client beans are read-only. */
    PREVIEW,
    /** A {@code @SpringBootTest} that selects no cluster: they do not run, and the client beans reject all requests. */
    ISOLATED_TEST;

    private static final String TEST_CONFIGURATION_ANNOTATION =
            "org.springframework.boot.test.context.TestConfiguration";

    static OperatorMode of(
            OperatorProperties properties, ConfigurableEnvironment environment, ConfigurableListableBeanFactory beans) {
        if (isTest(environment)
                && beans.getBeanNamesForType(OwnServer.class, true, false).length == 0
                && !testSelectsCluster(environment)
                && !testDefinesConfig(beans)) {
            return ISOLATED_TEST;
        }
        // A flag without a value must not start the operators.
        if (!environment.getProperty("davit.operator.preview", "false").equalsIgnoreCase("false")) {
            return PREVIEW;
        }
        return properties.enabled() ? ENABLED : DISABLED;
    }

    static boolean isTest(ConfigurableEnvironment environment) {
        return environment.getProperty(SpringBootTests.MARKER_PROPERTY, Boolean.class, false);
    }

    /** Returns the properties that the test itself has set. */
    static Binder testProperties(ConfigurableEnvironment environment) {
        return new Binder(ConfigurationPropertySources.from(environment.getPropertySources().stream()
                .filter(source -> SpringBootTests.isOwnPropertySource(source.getName()))
                .toList()));
    }

    private static boolean testSelectsCluster(ConfigurableEnvironment environment) {
        Binder test = testProperties(environment);
        return test.bind("davit.operator.enabled", String.class)
                        .orElseGet(String::new)
                        .equals("true")
                || StringUtils.hasText(
                        test.bind("davit.operator.kubeconfig", String.class).orElse(""))
                || test.bind("davit.operator.clusters", Bindable.mapOf(String.class, Object.class))
                        .isBound();
    }

    static boolean testDefinesConfig(ConfigurableListableBeanFactory beans) {
        return Stream.of(beans.getBeanNamesForType(Config.class, true, false))
                .filter(beans::containsBeanDefinition)
                .flatMap(name -> Stream.ofNullable(beans.getBeanDefinition(name).getFactoryBeanName()))
                .flatMap(factory -> Stream.ofNullable(beans.getType(factory)))
                .anyMatch(type -> AnnotatedElementUtils.isAnnotated(
                        ClassUtils.getUserClass(type), TEST_CONFIGURATION_ANNOTATION));
    }
}
