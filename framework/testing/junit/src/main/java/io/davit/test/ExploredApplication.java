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
 * The application of a test class whose operators meet faults. Those of the class' own context rest meanwhile.
 *
 * @param own the class' context, which has the beans that the test provides
 * @param first what these beans remember before each run
 * @param server where they all work
 */
record ExploredApplication(
        Class<?> test,
        ConfigurableApplicationContext own,
        ProvidedBeans outside,
        FirstState first,
        ApiServer server,
        NextProcesses processes)
        implements AutoCloseable {

    /** How long a wait lasts before the run looks whether to move the clock. */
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
                new NextProcesses(own.getBean(MergedContextConfiguration.class)));
    }

    /** For all processes: each would find out anew how to read each class. */
    KubernetesJson json() {
        return own.getBean(KubernetesJson.class);
    }

    Config config() {
        return own.getBean(Config.class);
    }

    OperatorClock clock() {
        return own.getBean(OperatorClock.class);
    }

    /** Those of the class, which hold in the runs as well. */
    TestedRights rights() {
        return own.getBean(TestedRights.class);
    }

    /** What the test's {@code @Autowired} fields lead to. */
    PresentCluster cluster() {
        return own.getBean(PresentCluster.class);
    }

    /** Whether the operators alone decide when something happens: no pod has to start elsewhere. */
    boolean isAlone() {
        return SharedCluster.get() instanceof EmbeddedCluster;
    }

    /** How long a run may wait for something. */
    Duration timeout() {
        return own.getBean(TestRun.class).timeout();
    }

    /** What surrounds one run, with operators of its own. Its waits ask for help before they give up. */
    TestRun run(RunningOperators operators) {
        TestRun all = own.getBean(TestRun.class);
        return new TestRun(
                test,
                all.objects(),
                all.definitions(),
                all.runsPods(),
                false, // its namespace goes while the next run begins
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
