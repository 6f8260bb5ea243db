package io.davit.test;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.ending.FirstState;
import io.davit.test.fault.ApiServer;
import io.fabric8.kubernetes.client.Config;
import java.time.Duration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * The application under fault injection. The operators of the test class's own context stay idle meanwhile.
 *
 * @param own the test class's context, which has the beans that the test provides
 * @param first the initial state of those beans, restored before each run
 * @param server the API server that all runs use
 */
record ExploredApplication(
        Class<?> test,
        ConfigurableApplicationContext own,
        ProvidedBeans outside,
        FirstState first,
        ApiServer server,
        ProcessPool processes)
        implements AutoCloseable {

    /** How long a wait lasts before the run considers advancing the clock. */
    private static final Duration SLICE = Duration.ofMillis(400);

    static ExploredApplication of(Class<?> test, ConfigurableApplicationContext own) {
        own.getBean(Operators.class).stop();
        try {
            return resting(test, own);
        } catch (RuntimeException e) {
            own.getBean(OperatorAccount.class).stayNoMore();
            own.getBean(Operators.class).start();
            throw e;
        }
    }

    private static ExploredApplication resting(Class<?> test, ConfigurableApplicationContext own) {
        // The runs have other namespaces.
        own.getBean(OperatorAccount.class).stay();
        ProvidedBeans outside = ProvidedBeans.of(test, own.getBeanFactory());
        return new ExploredApplication(
                test,
                own,
                outside,
                new FirstState(outside.byName().values()),
                ApiServer.of(own.getBean(TestRun.class).objects().client(), own.getBean(Config.class)),
                new ProcessPool(own.getBean(MergedContextConfiguration.class)));
    }

    /** Shared by all processes, so that each class is introspected only once. */
    KubernetesJson json() {
        return own.getBean(KubernetesJson.class);
    }

    Config config() {
        return own.getBean(Config.class);
    }

    OperatorClock clock() {
        return own.getBean(OperatorClock.class);
    }

    /** Returns the test class's permissions, which also apply in the runs. */
    TestedPermissions rights() {
        return own.getBean(TestedPermissions.class);
    }

    /** Returns the cluster to which the test's {@code @Autowired} fields delegate. */
    DelegatingTestCluster cluster() {
        return own.getBean(DelegatingTestCluster.class);
    }

    /** Returns whether progress depends only on the operators, and not on real pods starting. */
    boolean isAlone() {
        return SharedCluster.get() instanceof EmbeddedCluster;
    }

    /** Returns the timeout for waits in a run. */
    Duration timeout() {
        return own.getBean(TestRun.class).timeout();
    }

    /** Returns the context of one run with its own operators. Its waits call {@code help()} before they time out. */
    TestRun run(RunningOperators operators) {
        TestRun all = own.getBean(TestRun.class);
        return new TestRun(
                test,
                all.objects(),
                all.definitions(),
                all.runsPods(),
                false, // its namespace is deleted while the next run starts
                SLICE,
                operators,
                new AppliedObjects());
    }

    @Override
    public void close() {
        processes.close();
        server.close();
        first.restore();
        own.getBean(OperatorAccount.class).stayNoMore();
        own.getBean(Operators.class).start();
    }
}
