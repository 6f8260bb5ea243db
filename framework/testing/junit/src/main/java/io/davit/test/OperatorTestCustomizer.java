package io.davit.test;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.HttpClients;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Configures the application's operators for the test's cluster and namespace.
 *
 * @param testClass the test class; each has its own operators, so that caches are not shared
 * @param operators empty for all
 * @param targets empty for those in the properties
 */
record OperatorTestCustomizer(Class<?> testClass, List<Class<?>> operators, List<String> targets)
        implements ContextCustomizer {

    private static final String NAMESPACES_PROPERTY = "davit.operator.namespaces";

    /** A test would wait for a turn in a rollout, so only its own properties turn this on. */
    private static final String PACED_PROPERTY = "davit.operator.rollout.paced";

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        // Only beans wait for the cluster, so it starts while Spring reads the application's configuration.
        SharedCluster.startInBackground();
        PreparedProcess process = PreparedProcess.current();
        String namespace = TestNamespace.nameFor(testClass);
        Map<String, Object> properties = new ConcurrentHashMap<>(Map.of(
                NAMESPACES_PROPERTY,
                namespace,
                "davit.operator.namespace-selector",
                "",
                "davit.operator.ready-message-delay",
                "0s",
                "davit.operator.enabled",
                true,
                "davit.standalone.enabled",
                false,
                "davit.operator.storage-migration.enabled",
                false,
                "davit.operator.leader-election.enabled",
                false));
        if (Stream.of(configuration.getPropertySourceProperties()).noneMatch(each -> each.contains(PACED_PROPERTY))) {
            properties.put(PACED_PROPERTY, false);
        }
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("davit-test", properties));
        context.getEnvironment()
                .getPropertySources()
                .addLast(new MapPropertySource(
                        "davit-test-defaults", Map.of("spring.test.print-condition-evaluation-report", false)));
        context.addBeanFactoryPostProcessor(new OperatorSelection(operators));

        BeanDefinitionRegistry beans = (BeanDefinitionRegistry) context.getBeanFactory();
        RootBeanDefinition clusterConfig = new RootBeanDefinition(
                Config.class,
                () -> process == null
                        ? context.getBean(OperatorServiceAccount.class).createAndGetConfig(SharedCluster.get())
                        : process.awaitEnvironment().orElseThrow().config());
        clusterConfig.setPrimary(true);
        beans.registerBeanDefinition("davitTestConfig", clusterConfig);
        RootBeanDefinition clock = new RootBeanDefinition(
                OperatorClock.class,
                () -> process == null
                        ? SharedCluster.get().clock()
                        : process.awaitEnvironment().orElseThrow().clock());
        clock.setFallback(true);
        beans.registerBeanDefinition("davitTestClock", clock);
        if (process != null) {
            properties.put(TestWebhooks.ENABLED_PROPERTY, false); // the context of the test class serves them
            process.metadataCache().register(beans);
            context.addBeanFactoryPostProcessor(process);
            context.addBeanFactoryPostProcessor(any -> process.awaitEnvironment()
                    .ifPresent(environment -> properties.put(NAMESPACES_PROPERTY, environment.namespace())));
            return;
        }
        beans.registerBeanDefinition(
                "davitTestHttpClients",
                new RootBeanDefinition(
                        HttpClients.class, () -> SharedCluster.get().httpClients()));
        RootBeanDefinition testTargets =
                new RootBeanDefinition(TestTargets.class, () -> TestTargets.start(targets, context.getBeanFactory()));
        testTargets.setPrimary(true);
        beans.registerBeanDefinition("davitTestTargets", testTargets);
        TestWebhooks webhooks = new TestWebhooks(TestSettings.load(), namespace, properties);
        webhooks.configure();
        context.addBeanFactoryPostProcessor(webhooks);
        beans.registerBeanDefinition(
                "davitTestApplication", new RootBeanDefinition(MergedContextConfiguration.class, () -> configuration));
        registerPermissions(namespace, context.getBeanFactory(), beans);
        registerCreatedNamespaces(context.getBeanFactory(), beans);
        beans.registerBeanDefinition(
                "davitTestRun",
                new RootBeanDefinition(
                        TestRun.class, () -> createTestRun(SharedCluster.get(), context.getBeanFactory())));
        beans.registerBeanDefinition(
                "davitTestNamespace",
                new RootBeanDefinition(
                        TestNamespace.class,
                        () -> new TestNamespace(
                                context.getBean(TestRun.class),
                                namespace,
                                context.getBeanFactory(),
                                context.getBean(OperatorServiceAccount.class))));
        RootBeanDefinition client = new RootBeanDefinition(
                AdministratorClient.class,
                () -> AdministratorClient.of(SharedCluster.get(), namespace, context.getBean(KubernetesJson.class)));
        client.setLazyInit(true);
        beans.registerBeanDefinition("davitTestClient", client);
        beans.registerBeanDefinition(
                "davitTestPresentCluster",
                new RootBeanDefinition(
                        DelegatingTestCluster.class,
                        () -> new DelegatingTestCluster(
                                new HttpTestCluster(context.getBean(TestRun.class), namespace))));
        beans.registerBeanDefinition(
                "davitTestCluster",
                new RootBeanDefinition(
                        TestCluster.class,
                        () -> context.getBean(DelegatingTestCluster.class).createProxy()));
    }

    private static void registerCreatedNamespaces(
            ConfigurableListableBeanFactory application, BeanDefinitionRegistry beans) {
        CreatedNamespaces namespaces = new CreatedNamespaces(application);
        RootBeanDefinition definition = new RootBeanDefinition(CreatedNamespaces.class, () -> namespaces);
        definition.setDependsOn("davitOperators"); // so that it stops first, and does not start them again
        beans.registerBeanDefinition("davitTestCreatedNamespaces", definition);
        beans.registerBeanDefinition(
                "davitTestNamespaceObserver",
                new RootBeanDefinition(
                        Interceptor.class, () -> new NamespaceCreationInterceptor(namespaces::onCreatedByApplication)));
    }

    /** Registers the operators' service account and the recorder of its requests. */
    private void registerPermissions(
            String namespace, ConfigurableListableBeanFactory application, BeanDefinitionRegistry beans) {
        beans.registerBeanDefinition(
                "davitTestRights",
                new RootBeanDefinition(
                        TestedPermissions.class,
                        () -> SharedCluster.get().permissionReport().startTestClass(application, namespace)));
        beans.registerBeanDefinition(
                "davitTestObserver",
                new RootBeanDefinition(
                        Interceptor.class,
                        () -> createRequestInterceptor(
                                SharedCluster.get(), namespace, application.getBean(TestedPermissions.class))));
        beans.registerBeanDefinition(
                "davitTestAccount",
                new RootBeanDefinition(
                        OperatorServiceAccount.class,
                        () -> new OperatorServiceAccount(
                                SharedCluster.get().client(),
                                namespace,
                                application.getBean(TestedPermissions.class).serviceAccountPermissions(),
                                SharedCluster.get().permissionReport().isRecording())));
    }

    private Interceptor createRequestInterceptor(
            SharedCluster cluster, String namespace, TestedPermissions permissions) {
        boolean recorded =
                cluster.tryRecordRequests(OperatorServiceAccount.username(namespace), permissions.requestLog());
        String base = URI.create(cluster.adminConfig().getMasterUrl()).getPath();
        return permissions.createRequestInterceptor(
                testClass, base.endsWith("/") ? base.substring(0, base.length() - 1) : base, !recorded);
    }

    private TestRun createTestRun(SharedCluster cluster, ConfigurableListableBeanFactory beans) {

        return new TestRun(
                testClass,
                new GenericResourceClient(
                        cluster.client(), beans.getBean(KubernetesJson.class).serialization()),
                cluster.crds(),
                cluster.runsPods(),
                cluster.hasGarbageCollector(),
                cluster.timeout(),
                new ApplicationOperators(
                        beans.getBean(Operators.class),
                        cluster,
                        beans.getBean(TestedPermissions.class),
                        !(cluster instanceof EmbeddedCluster),
                        beans.getBean(CreatedNamespaces.class),
                        cluster instanceof EmbeddedCluster embedded
                                ? Optional.of(new LoadedObjects(embedded, beans))
                                : Optional.empty(),
                        beans.getBean(TestTargets.class)),
                new AppliedObjects(),
                new Invariants());
    }
}
