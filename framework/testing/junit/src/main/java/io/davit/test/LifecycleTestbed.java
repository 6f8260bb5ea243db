package io.davit.test;

import io.davit.test.lifecycle.Testbed;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs each lifecycle in a {@link SimulatedCluster}. The cluster's usual controllers are stopped until this is closed. */
final class LifecycleTestbed implements Testbed, AutoCloseable {

    private final EmbeddedCluster cluster;
    private final ApplicationUnderFaults application;
    private final Map<String, Predicate<ClusterSnapshot>> invariants;

    /** @param invariants by their descriptions */
    LifecycleTestbed(
            Class<?> testClass,
            ConfigurableApplicationContext testContext,
            Map<String, Predicate<ClusterSnapshot>> invariants) {
        if (!(SharedCluster.get() instanceof EmbeddedCluster embedded) || !embedded.hasGarbageCollector()) {
            throw new IllegalStateException(
                    "Lifecycles need the cluster of io.davit:davit-operator-test, whose clock they control:"
                            + " add that dependency, and exclude this test from runs against an external cluster");
        }
        this.cluster = embedded;
        this.invariants = invariants;
        this.application = ApplicationUnderFaults.of(testClass, testContext, List.of());
        cluster.stopControllers();
    }

    @Override
    public Sandbox open(long seed, Interceptor interceptor) {
        return open(seed, interceptor, null);
    }

    @Override
    public Testbed running(Supplier<Program> program) {
        return new Testbed() {
            @Override
            public Sandbox open(long seed, Interceptor interceptor) {
                return LifecycleTestbed.this.open(seed, interceptor, program.get());
            }

            @Override
            public Testbed running(Supplier<Program> other) {
                return LifecycleTestbed.this.running(other);
            }
        };
    }

    private Sandbox open(long seed, Interceptor interceptor, @Nullable Program program) {
        application.initialState().restore();
        SimulatedSandbox sandbox = new SimulatedSandbox(
                new SimulatedCluster(cluster, seed), application, program, interceptor, invariants);
        try {
            sandbox.start();
            return sandbox;
        } catch (RuntimeException | Error e) {
            sandbox.close();
            throw e;
        }
    }

    @Override
    public void close() {
        try (application) {
            cluster.startControllers();
        }
    }
}
