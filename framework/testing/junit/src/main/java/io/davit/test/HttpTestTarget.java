package io.davit.test;

import io.davit.operator.runtime.explain.Explanation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The implementation of {@link TestTarget}. */
final class HttpTestTarget extends HttpTestCluster implements TestTarget {

    private final HttpTestCluster home;
    private final EmbeddedTarget target;

    /** @param home the view of the test's own cluster from which this one was obtained */
    HttpTestTarget(HttpTestCluster home, EmbeddedTarget target, String namespace) {
        super(runIn(target, home.testRun()), namespace, target::cluster);
        this.home = home;
        this.target = target;
    }

    /** What the test applies needs no cleanup, because the cluster ends with the test class. */
    private static TestRun runIn(EmbeddedTarget target, TestRun home) {
        return new TestRun(
                home.testClass(),
                target.objects(),
                target.cluster().crds(),
                target.cluster().runsPods(),
                target.cluster().hasGarbageCollector(),
                home.timeout(),
                new OperatorsAtHome(home.operators()),
                new AppliedObjects(),
                home.invariants());
    }

    @Override
    public void setAvailable(boolean available) {
        target.setAvailable(available);
    }

    @Override
    public TestCluster in(String other) {
        return new HttpTestTarget(home, target, other);
    }

    @Override
    public TestTarget inTarget(String name) {
        return home.inTarget(name);
    }

    /** The operators reconcile no resources in a target, so a change there is only a request. */
    private record OperatorsAtHome(RunningOperators operators) implements RunningOperators {

        @Override
        public boolean isIdle() {
            return operators.isIdle();
        }

        @Override
        public Optional<String> startupProblem() {
            return operators.startupProblem();
        }

        @Override
        public Optional<Explanation> explain(ObjectRef resource) {
            return Optional.empty();
        }

        @Override
        public void advanceClock(Duration by) {
            operators.advanceClock(by);
        }

        @Override
        public WaitLimit limitObjectWait(Duration timeout) {
            return operators.limitObjectWait(timeout);
        }

        @Override
        public WaitLimit limitIdleWait(Duration timeout) {
            return operators.limitIdleWait(timeout);
        }

        @Override
        public List<String> describeDeniedRequests() {
            return operators.describeDeniedRequests();
        }

        @Override
        public List<String> unusedPermissions() {
            return operators.unusedPermissions();
        }
    }
}
