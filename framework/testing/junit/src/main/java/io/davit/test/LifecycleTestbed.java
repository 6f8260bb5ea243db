package io.davit.test;

import io.davit.operator.runtime.explain.Explanation;
import io.davit.operator.runtime.status.Problem;
import io.davit.storage.Store;
import io.davit.test.ending.Ending;
import io.davit.test.fault.FaultPlan;
import io.davit.test.lifecycle.Testbed;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs each lifecycle as a {@link FaultRun}. The cluster's clock is paused until this is closed. */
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
        cluster.setClockPaused(true);
    }

    @Override
    public Sandbox open(Interceptor interceptor) {
        return new Run(new FaultRun(application, FaultPlan.decidedBy(interceptor::beforeWrite), interceptor::call));
    }

    @Override
    public void close() {
        cluster.setClockPaused(false);
        application.close();
    }

    private final class Run implements Sandbox {

        private final FaultRun run;
        private volatile boolean stopped;

        Run(FaultRun run) {
            this.run = run;
        }

        @Override
        public String namespace() {
            return run.namespace();
        }

        @Override
        public NonNamespaceOperation<
                        GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
                resources(String apiVersion, String kind) {
            return run.testRun().objectAccess().resources(apiVersion, kind, namespace());
        }

        @Override
        public Store store() {
            return cluster.store();
        }

        @Override
        public void advanceClock(Duration by) {
            run.advanceClock(by);
        }

        @Override
        public boolean isIdle() {
            return stopped
                    ? cluster.isIdle()
                    : run.process()
                            .filter(it -> it.operators().isIdle() && it.isIdle())
                            .isPresent();
        }

        @Override
        public boolean cachesMatchServer() {
            return run.process().filter(OperatorProcess::cachesMatchServer).isPresent();
        }

        @Override
        public void stopOperator() {
            stopped = true;
            run.stopProcess();
        }

        @Override
        public void startOperator() {
            stopped = false;
            run.startProcess();
        }

        @Override
        public List<Problem> problemsOf(String apiVersion, String kind, String name) {
            return run.explain(new ObjectRef(apiVersion, kind, namespace(), name))
                    .map(Explanation::waitingFor)
                    .orElse(List.of());
        }

        @Override
        public Ending fakes() {
            return run.captureFakes();
        }

        @Override
        public void addInvariants() {
            if (run.invariants().isEmpty()) {
                invariants.forEach(new HttpTestCluster(run.testRun(), namespace())::addInvariant);
            }
        }

        @Override
        public void checkInvariants() {
            DeniedRequests.assertNone(run);
            run.invariants().check();
        }

        @Override
        public void clearInvariants() {
            run.invariants().clear();
        }

        @Override
        public void close() {
            run.stopProcess();
            run.close();
        }
    }
}
