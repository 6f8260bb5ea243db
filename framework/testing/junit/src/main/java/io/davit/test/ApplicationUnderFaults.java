package io.davit.test;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.ending.Ending;
import io.davit.test.ending.FirstState;
import io.davit.test.ending.OutsideWorld;
import io.davit.test.fault.ApiServer;
import io.fabric8.kubernetes.client.Config;
import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * The application under fault injection. The operators of the test class's own context stay idle meanwhile.
 *
 * @param testContext the test class's context, which has the beans that the test provides
 * @param initialState the initial state of those beans, restored before each run
 * @param faultyBeanTypes the types of the beans at whose calls faults are injected
 * @param server the API server that all runs use
 */
record ApplicationUnderFaults(
        Class<?> testClass,
        ConfigurableApplicationContext testContext,
        TestProvidedBeans externalBeans,
        FirstState initialState,
        List<Class<?>> faultyBeanTypes,
        ApiServer server,
        ProcessPool processPool)
        implements AutoCloseable {

    static ApplicationUnderFaults of(
            Class<?> test, ConfigurableApplicationContext testContext, List<Class<?>> faultyBeanTypes) {
        testContext.getBean(Operators.class).stop();
        try {
            return create(test, testContext, faultyBeanTypes);
        } catch (RuntimeException e) {
            testContext.getBean(OperatorServiceAccount.class).revokeClusterWide();
            testContext.getBean(Operators.class).start();
            throw e;
        }
    }

    private static ApplicationUnderFaults create(
            Class<?> test, ConfigurableApplicationContext testContext, List<Class<?>> faultyBeanTypes) {
        // The runs have other namespaces.
        testContext.getBean(OperatorServiceAccount.class).grantClusterWide();
        TestProvidedBeans externalBeans = TestProvidedBeans.of(test, testContext.getBeanFactory());
        ApiServer server = ApiServer.of(
                testContext.getBean(TestRun.class).objectAccess().client(), testContext.getBean(Config.class));
        return new ApplicationUnderFaults(
                test,
                testContext,
                externalBeans,
                new FirstState(externalBeans.beansByName().values()),
                faultyBeanTypes,
                SharedCluster.get() instanceof EmbeddedCluster embedded ? server.over(embedded.transport()) : server,
                new ProcessPool(testContext.getBean(MergedContextConfiguration.class)));
    }

    /** Shared by all processes, so that each class is introspected only once. */
    KubernetesJson json() {
        return testContext.getBean(KubernetesJson.class);
    }

    /** Returns the state of the beans that the test provides. */
    Ending captureFakes(String namespace) {
        return Ending.of(OutsideWorld.of(externalBeans.beansByName().values()), namespace);
    }

    Config config() {
        return testContext.getBean(Config.class);
    }

    TestTargets targets() {
        return testContext.getBean(TestTargets.class);
    }

    OperatorClock clock() {
        return testContext.getBean(OperatorClock.class);
    }

    /** Returns the test class's permissions, which also apply in the runs. */
    TestedPermissions permissions() {
        return testContext.getBean(TestedPermissions.class);
    }

    /** Returns the cluster to which the test's {@code @Autowired} fields delegate. */
    DelegatingTestCluster cluster() {
        return testContext.getBean(DelegatingTestCluster.class);
    }

    /** Returns whether progress depends only on the operators, and not on real pods starting. */
    boolean usesEmbeddedCluster() {
        return SharedCluster.get() instanceof EmbeddedCluster;
    }

    /** Returns the context of one run with its own operators. */
    TestRun createTestRun(RunningOperators operators) {
        TestRun classRun = testContext.getBean(TestRun.class);
        return new TestRun(
                testClass,
                classRun.objectAccess(),
                classRun.crds(),
                classRun.runsPods(),
                false, // its namespace is deleted while the next run starts
                classRun.timeout(),
                operators,
                new AppliedObjects(),
                new Invariants());
    }

    @Override
    public void close() {
        processPool.close();
        server.close();
        initialState.restore();
        testContext.getBean(OperatorServiceAccount.class).revokeClusterWide();
        testContext.getBean(Operators.class).start();
    }
}
