package io.davit.test;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.explain.Explanation;
import io.davit.operator.runtime.sharding.Shards;
import io.davit.operator.runtime.status.Problem;
import io.davit.storage.Store;
import io.davit.test.ending.Ending;
import io.davit.test.fault.FailingTarget;
import io.davit.test.lifecycle.SimulatedTarget;
import io.davit.test.lifecycle.Testbed;
import io.davit.test.simulation.Simulation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One installation of the operator in a simulated cluster. When its process crashes, the next one starts. */
final class SimulatedSandbox implements Testbed.Sandbox, RunningOperators {

    private static final Logger LOG = LoggerFactory.getLogger(SimulatedSandbox.class);
    private static final String NAMESPACE = Testbed.NAMESPACE;

    /** How long the operator may wait for timers before it is idle. The hours that the loss of a Lease takes do not count. */
    private static final Duration MAX_SETTLING_TIME = Duration.ofMinutes(30);

    private static final Duration BUSY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration PATIENCE = Duration.ofMillis(100);

    private final SimulatedCluster cluster;
    private final Simulation simulation;
    private final ApplicationUnderFaults application;
    private final Testbed.@Nullable Program program;
    private final Testbed.Interceptor interceptor;
    private final Map<String, Predicate<ClusterSnapshot>> invariants;
    private final SimulatedTargets targets;
    private final TestRun testRun;
    private final Ending initialFakes;
    private final Thread testThread = Thread.currentThread();
    private final AtomicInteger hungCallCount = new AtomicInteger();
    private volatile @Nullable SimulatedProcess process;
    private @Nullable SimulatedProcess standby;
    private @Nullable SimulatedProcess secondInstallation;
    private volatile boolean leaseTaken;
    private Set<String> forbiddenNamespaces = Set.of();

    /** @param program null to run the application */
    SimulatedSandbox(
            SimulatedCluster cluster,
            ApplicationUnderFaults application,
            Testbed.@Nullable Program program,
            Testbed.Interceptor interceptor,
            Map<String, Predicate<ClusterSnapshot>> invariants) {
        this.cluster = cluster;
        this.simulation = cluster.simulation();
        this.application = application;
        this.program = program;
        this.interceptor = interceptor;
        this.invariants = invariants;
        this.targets = new SimulatedTargets(simulation, otherNamespace());
        this.testRun = application.createTestRun(this);
        this.initialFakes = application.captureFakes(NAMESPACE);
    }

    void start() {
        cluster.start();
        application.permissions().requestLog().addNamespace(NAMESPACE);
        application.cluster().setDelegate(new HttpTestCluster(testRun, NAMESPACE));
        TestNamespace.create(NAMESPACE, client());
        if (program != null && program.plan().get().hasTargets()) {
            targets.createNamespaces(client());
        }
        startOperator();
        if (!settle()) {
            DeniedRequests.assertNone(this);
            throw new AssertionError(
                    "the operator has not started: " + startupProblem().orElse("it stays busy"));
        }
    }

    @Override
    public boolean settle() {
        long remainingNanos = MAX_SETTLING_TIME.toNanos();
        long deadline = System.nanoTime() + BUSY_TIMEOUT.toNanos();
        while (simulation.runUntilIdle() && System.nanoTime() - deadline < 0) {
            SimulatedProcess current = process;
            if (current == null) {
                return true;
            }
            if (current.faults().hasCrashed()) {
                stopOperator();
                startOperator();
            } else if (current.faults().releaseEvents()) {
                continue;
            } else if (waitsForTimer(current.operators())) {
                long start = simulation.nanoTime();
                if (!simulation.advanceToNextTimer(start + remainingNanos)) {
                    return false;
                }
                remainingNanos -= simulation.nanoTime() - start;
            } else if (waitsForOutside(current.operators())) {
                awaitOutside(current.operators());
            } else {
                return true;
            }
        }
        return false;
    }

    private boolean waitsForTimer(Operators operators) {
        return operators.startupError().isPresent()
                || operators.clusters().stream()
                        .anyMatch(it -> !it.isHealthy()
                                || (!leaseTaken && !reconcilesEverything(it))
                                || (!leaseTaken
                                        && it.operators().stream()
                                                .anyMatch(
                                                        each -> !each.targets().isIdle()))
                                || ((hungCallCount.get() > 0 || targets.anyHangs()) && it.activeWorkerCount() > 0));
    }

    private static boolean reconcilesEverything(OperatorCluster operator) {
        return operator.isLeading()
                && operator.sharding().stream().allMatch(it -> it.shards().activeShardCount() == Shards.SHARD_COUNT);
    }

    /** Nothing can run, so an operator that is not idle is blocked in the application's own code. */
    private boolean waitsForOutside(Operators operators) {
        return hungCallCount.get() == 0 && !leaseTaken && !operators.isIdle();
    }

    /** Simulated time follows real time meanwhile, so that a call that never returns has its timeout. */
    private void awaitOutside(Operators operators) {
        Duration tick = Duration.ofSeconds(1);
        long end = System.nanoTime() + tick.toNanos();
        while (!simulation.awaitOutside() && waitsForOutside(operators)) {
            if (System.nanoTime() - end > 0) {
                LOG.debug("The operator waits for something outside the simulation");
                simulation.advance(tick);
                return;
            }
        }
    }

    @Override
    public boolean awaitOtherThreads() {
        if (program == null) {
            LockSupport.parkNanos(PATIENCE.toNanos());
        }
        return program == null;
    }

    @Override
    public void startOperator() {
        simulation.advance(Duration.ofMillis(1)); // the name of an Event has its time

        SimulatedProcess next = new SimulatedProcess(cluster, application, NAMESPACE, forbiddenNamespaces, interceptor);
        process = next;
        if (program == null) {
            next.startApplication();
        } else {
            next.start(program, watchedNamespaces(), targets);
        }
    }

    private Set<String> watchedNamespaces() {
        return new TreeSet<>(List.of(NAMESPACE, otherNamespace()));
    }

    @Override
    public void stopOperator() {
        SimulatedProcess stopped = process;
        process = null;
        Optional.ofNullable(standby).ifPresent(SimulatedProcess::close);
        standby = null;
        if (stopped != null) {

            stopped.close();
            if (program != null && !leaseTaken) {
                lease().delete(); // instead of waiting for it to expire after a crash
            }
        }
    }

    private Resource<Lease> lease() {
        return client().leases().inNamespace(NAMESPACE).withName(SimulatedProcess.LEASE_NAME);
    }

    @Override
    public boolean isOperatorRunning() {
        return process != null && !leaseTaken;
    }

    @Override
    public void hang(CompletableFuture<?> end) throws InterruptedException {
        hungCallCount.incrementAndGet();
        try {
            simulation.await(end, Duration.ofDays(365));
        } finally {
            hungCallCount.decrementAndGet();
        }
    }

    @Override
    public void takeLease() {
        leaseTaken = true;
        simulation.advance(SimulatedProcess.LEASE_TIMES.renewDeadline());
        lease().delete();
        client().resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withNamespace(NAMESPACE)
                        .withName(SimulatedProcess.LEASE_NAME)
                        .endMetadata()
                        .withNewSpec()
                        .withHolderIdentity("another-replica")
                        .withLeaseDurationSeconds(Integer.MAX_VALUE)
                        .endSpec()
                        .build())
                .create();
    }

    @Override
    public void returnLease() {
        lease().delete();
        leaseTaken = false;
    }

    @Override
    public void switchLeader() {
        SimulatedProcess former = Objects.requireNonNull(process);
        former.setLeaseReachable(false);
        simulation.advance(SimulatedProcess.LEASE_TIMES.renewDeadline());
        simulation.runUntilIdle();
        // The former leader's last calls may have been interrupted by a takeover, whose Lease does not expire.
        if (!leaseTaken) {
            lease().delete(); // instead of waiting for it to expire
        }
        SimulatedProcess next = standby;
        standby = former;
        if (next == null) {
            startOperator();
        } else {
            process = next;
            next.setLeaseReachable(true);
        }
    }

    @Override
    public void forbidOtherNamespace() {
        forbiddenNamespaces = Set.of(otherNamespace());
    }

    @Override
    public void setTargetOutage(SimulatedTarget target, FailingTarget.@Nullable Outage outage) {
        targets.setOutage(target, outage);
    }

    @Override
    public void startSecondInstallation(Consumer<String> onSend) {
        List.of(Testbed.STAGING_NAMESPACE, Testbed.NAMESAKE_NAMESPACE)
                .forEach(name -> TestNamespace.create(name, client()));
        SimulatedProcess second =
                new SimulatedProcess(cluster, application, NAMESPACE, Set.of(), Testbed.Interceptor.observing(onSend));
        secondInstallation = second;
        second.startSecondInstallation(Objects.requireNonNull(program), targets);
    }

    @Override
    public KubernetesClient client() {
        return testRun.objectAccess().client();
    }

    @Override
    public String otherNamespace() {
        return "other-tenant";
    }

    @Override
    public String namespace() {
        return NAMESPACE;
    }

    @Override
    public NonNamespaceOperation<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            resources(String apiVersion, String kind, String namespace) {
        return testRun.objectAccess().resources(apiVersion, kind, namespace);
    }

    @Override
    public Store store() {
        return cluster.store();
    }

    @Override
    public void advanceClock(Duration by) {
        simulation.advance(by);
    }

    /** A disturbance may wait for the operator with its {@link TestCluster}. */
    @Override
    public boolean isIdle() {
        return Thread.currentThread().equals(testThread) && settle();
    }

    @Override
    public WaitLimit limitObjectWait(Duration timeout) {
        WaitLimit limit = WaitLimit.of(timeout);
        return elapsed -> {
            if (Thread.currentThread().equals(testThread)) {
                settle();
            }
            return limit.timedOutAfter(elapsed);
        };
    }

    @Override
    public Optional<String> startupProblem() {
        return operators().flatMap(RunningOperators::startupProblem);
    }

    @Override
    public Optional<Explanation> explain(ObjectRef resource) {
        return operators().flatMap(it -> it.explain(resource));
    }

    private Optional<RunningOperators> operators() {
        return Optional.ofNullable(process)
                .map(it -> new ApplicationOperators(it.operators(), SharedCluster.get(), null, false));
    }

    @Override
    public List<String> describeDeniedRequests() {
        return application.permissions().describeDeniedRequests();
    }

    @Override
    public List<Problem> problemsOf(String apiVersion, String kind, String name) {
        return explain(new ObjectRef(apiVersion, kind, NAMESPACE, name))
                .map(Explanation::waitingFor)
                .orElse(List.of());
    }

    @Override
    public Ending fakes() {
        return application.captureFakes(NAMESPACE).without(initialFakes);
    }

    @Override
    public void addInvariants() {
        if (testRun.invariants().isEmpty()) {
            invariants.forEach(new HttpTestCluster(testRun, NAMESPACE)::addInvariant);
        }
    }

    @Override
    public void checkInvariants() {
        DeniedRequests.assertNone(this);
        testRun.invariants().check();
    }

    @Override
    public void clearInvariants() {
        testRun.invariants().clear();
    }

    @Override
    public void close() {
        try (cluster) {
            Optional.ofNullable(secondInstallation).ifPresent(SimulatedProcess::close);
            stopOperator();
        } finally {
            application.cluster().resetDelegate();
        }
    }
}
