package io.davit.test;

import io.davit.operator.plan.Fabric8Versions;
import io.davit.operator.plan.SpringBootVersions;
import io.davit.test.lifecycle.Testbed;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.lang.reflect.Executable;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.springframework.beans.factory.annotation.ParameterResolutionDelegate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.test.context.support.TestConstructorUtils;

/** Injects the {@link TestCluster}, its client and {@link Lifecycles}, and stops the cluster when the JUnit session ends. */
final class OperatorTestExtension implements BeforeAllCallback, TestInstancePostProcessor, ParameterResolver {

    /** The required dependencies, by a class that each contains. */
    private static final Map<String, String> REQUIRED_DEPENDENCIES = Map.of(
            "io.davit.operator.runtime.Operators", "io.davit:davit-operator",
            "org.springframework.boot.test.context.SpringBootTest", "org.springframework.boot:spring-boot-starter-test",
            "org.springframework.test.context.junit.jupiter.SpringExtension",
                    "org.springframework.boot:spring-boot-starter-test");

    OperatorTestExtension() {
        List<String> missing = REQUIRED_DEPENDENCIES.entrySet().stream()
                .filter(each -> !isClassPresent(each.getKey()))
                .map(Map.Entry::getValue)
                .distinct()
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            throw new IllegalStateException(
                    "@OperatorTest also needs these dependencies: " + String.join(", ", missing));
        }
    }

    private static boolean isClassPresent(String type) {
        try {
            Class.forName(type, false, OperatorTestExtension.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        // The JUnit version of an unsupported Spring Boot would fail before the application starts.
        SpringBootVersions.check(warning -> {});
        Fabric8Versions.check();
        context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.create(SharedCluster.class))
                .computeIfAbsent(SharedCluster.class, any -> (AutoCloseable) SharedCluster::stop);
    }

    /** Runs before Spring's own post-processing. */
    @Override
    public void postProcessTestInstance(Object test, ExtensionContext context) {
        ApplicationStart.ensureStarted(context);
    }

    /** Spring resolves the parameters that are annotated for it, such as with {@code @Autowired}. */
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        Executable method = parameter.getDeclaringExecutable();
        return List.of(TestCluster.class, KubernetesClient.class, Lifecycles.class, Testbed.class)
                        .contains(type)
                && !ParameterResolutionDelegate.isAutowirable(parameter.getParameter(), parameter.getIndex())
                && !TestConstructorUtils.isAutowirableConstructor(
                        method, name -> context.getConfigurationParameter(name).orElse(null));
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ApplicationContext application = SpringExtension.getApplicationContext(context);
        Class<?> type = parameter.getParameter().getType();
        Class<?> testClass = OperatorTestLifecycle.findNamespaceOwner(context.getRequiredTestClass());
        if (type == Lifecycles.class) {
            rejectTargets((ConfigurableApplicationContext) application);
            return new Lifecycles(testClass, (ConfigurableApplicationContext) application);
        }
        if (type == Testbed.class) {
            var testbed = new LifecycleTestbed(testClass, (ConfigurableApplicationContext) application, Map.of());
            context.getStore(Namespace.create(Testbed.class)).put(Testbed.class, testbed); // closed after the test
            return testbed;
        }
        TestCluster cluster = application.getBean(TestCluster.class);
        return type == KubernetesClient.class
                ? application.getBean(AdministratorClient.class).forNamespace(cluster.namespace())
                : cluster;
    }

    private static void rejectTargets(ConfigurableApplicationContext application) {
        TestTargets.plansWithTargets(application.getBeanFactory()).stream()
                .findFirst()
                .ifPresent(plan -> {
                    throw new IllegalStateException(
                            "Lifecycles cannot simulate the targets of %s; select other operators in @OperatorTest, and use @ExploreFaults for this one"
                                    .formatted(plan.type().getSimpleName()));
                });
    }
}
