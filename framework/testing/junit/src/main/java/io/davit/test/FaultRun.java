package io.davit.test;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.runtime.connection.LocalClientFactory;
import io.davit.operator.runtime.explain.Explanation;
import io.davit.test.ending.ClusterObject;
import io.davit.test.ending.Ending;
import io.davit.test.ending.Item;
import io.davit.test.ending.RunHistory;
import io.davit.test.fault.ApiProxy;
import io.davit.test.fault.Fault;
import io.davit.test.fault.FaultPlan;
import io.davit.test.fault.Write;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.StatusDetails;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run of an {@link ExploreFaults} test, in a new namespace. When the application's process dies, the next one starts. */
final class FaultRun implements RunningOperators, AutoCloseable {

    /** Further writes with the same verb and kind suggest an endless loop, so they do not extend a wait. */
    private static final int MAX_PROGRESS_PER_OPERATION = 100;

    private final ApplicationUnderFaults application;
    private final FaultPlan faultPlan;
    private final String namespace;
    private final TestRun testRun;
    private final ObjectReadCache objectCache;
    private final Ending initialState;
    private final RunRecorder recorder;
    private final boolean processReused;
    private final List<OperatorProcess> crashedProcesses = new ArrayList<>();
    private @Nullable OperatorProcess currentProcess;
    private @Nullable RuntimeException failure;
    private boolean keepProcessForReuse;
    private boolean finished;

    private FaultRun(
            ApplicationUnderFaults application,
            FaultPlan faultPlan,
            String namespace,
            Ending initialState,
            @Nullable OperatorProcess reusedProcess) {
        this.application = application;
        this.faultPlan = faultPlan;
        this.namespace = namespace;
        this.initialState = initialState;
        this.currentProcess = reusedProcess;
        this.processReused = reusedProcess != null;
        this.testRun = application.createTestRun(this);
        this.objectCache = new ObjectReadCache(SharedCluster.get(), testRun.objectAccess());
        this.recorder = new RunRecorder(namespace, this::captureExternalState, this::onCrash, this::isReconciling);
    }

    /**
     * Starts the application unless the previous run's process can be reused, and blocks until the operators are ready.
     */
    static FaultRun start(ApplicationUnderFaults application, FaultPlan faultPlan) {
        OperatorProcess reusedProcess = application.processPool().takeReusable();
        String namespace =
                reusedProcess != null ? reusedProcess.namespace() : TestNamespace.nameFor(application.testClass());
        application.initialState().restore();
        FaultRun run =
                new FaultRun(application, faultPlan, namespace, application.captureFakes(namespace), reusedProcess);
        try {
            run.startOperators(reusedProcess);
        } catch (RuntimeException | AssertionError e) {
            run.close();
            throw e;
        }
        return run;
    }

    private void startOperators(@Nullable OperatorProcess reusedProcess) {
        application.permissions().requestLog().addNamespace(namespace);
        application.cluster().setDelegate(new HttpTestCluster(testRun, namespace));
        if (reusedProcess != null) {
            reusedProcess.proxy().follow(faultPlan, recorder);
        }
        TestNamespace.create(namespace, testRun.objectAccess().client());
        targets().createNamespacesFor(namespace);
        if (reusedProcess == null) {
            startProcess();
        } else {
            reusedProcess.restoreStateKeySecrets(testRun.objectAccess().client());
        }
        new ClusterWaiter(testRun).awaitIdle(1);
    }

    String namespace() {
        return namespace;
    }

    TestRun testRun() {
        return testRun;
    }

    Invariants invariants() {
        return testRun.invariants();
    }

    FaultPlan plan() {
        return faultPlan;
    }

    @Override
    public TestTargets targets() {
        return application.targets();
    }

    /** Returns whether the run reused the process of an earlier run, which may have leftover state. */
    boolean isProcessReused() {
        return processReused;
    }

    /** Keeps the process for the next run, if the cluster can empty a namespace immediately. */
    synchronized void markProcessReusable() {
        keepProcessForReuse = application.usesEmbeddedCluster();
        if (keepProcessForReuse && currentProcess != null) {
            currentProcess.saveStateKeySecrets(testRun.objectAccess().client());
        }
    }

    @Override
    public GenericKubernetesResource apply(ObjectRef object, Supplier<GenericKubernetesResource> request) {
        GenericKubernetesResource applied = performChangeWithFault("apply", object, () -> {
            GenericKubernetesResource stored = request.get();
            recorder.recordApply(Objects.requireNonNull(
                    testRun.objectAccess().serialization().convertValue(stored, JsonNode.class)));
            return stored;
        });
        faultPlan.applied(applied);
        return applied;
    }

    @Override
    public void delete(ObjectRef object, Supplier<List<StatusDetails>> request) {
        performChangeWithFault("delete", object, request);
    }

    private <T> T performChangeWithFault(String verb, ObjectRef object, Supplier<T> request) {
        // An apply names the run's namespace even if the kind is cluster-scoped.
        String location =
                Objects.requireNonNullElse(object.namespace(), namespace).replace(namespace, Write.HOME);
        String name = Objects.toString(object.name(), "").replace(namespace, Write.HOME);
        recorder.beforeTestStep();
        Fault fault = faultPlan.beforeChange(new Write(verb, "", object.apiVersion(), object.kind(), location, name));
        if (fault == Fault.DOWN_DURING) {
            return runWhileOperatorsStopped(request);
        }
        if (fault == Fault.RESTART_BEFORE) {
            runWhileOperatorsStopped(() -> true);
        } else if (fault == Fault.RESTORE_BEFORE) {
            restoreDependents();
        }
        return request.get();
    }

    /** Call after the last statement of the test. */
    void afterTestMethod() {
        recorder.beforeTestStep();
        if (faultPlan.atEnd() == Fault.RESTORE_AT_END) {
            restoreDependents();
        }
        invariants().check();
    }

    private void restoreDependents() {
        runWhileOperatorsStopped(() -> RestoredDependents.restore(testRun.objectAccess(), findDependents()))
                .verifySecretDataUnchanged();
    }

    /** The existing objects that the operators have created, oldest first. */
    List<ObjectRef> findDependents() {
        return faultPlan.objects().stream()
                .filter(write -> write.mayCreate() && write.target().isEmpty())
                .flatMap(write -> toObjectRef(write).stream())
                .distinct()
                .filter(objectRef -> !testRun.appliedObjects().allOldestFirst().contains(objectRef)
                        && objectCache.get(objectRef).isPresent())
                .toList();
    }

    /** Stops the operators once they are idle, and returns when a new process is idle again. */
    private <T> T runWhileOperatorsStopped(Supplier<T> action) {
        new ClusterWaiter(testRun).awaitIdle();
        stopProcess();
        T result;
        try {
            result = action.get();
        } finally {
            startProcess(); // the test may expect the action to throw
        }
        new ClusterWaiter(testRun).awaitIdle();
        return result;
    }

    /** Returns the final state once the operators are idle. */
    Ending awaitFinalState() {
        new ClusterWaiter(testRun).awaitIdle(DEFAULT_IDLE_CHECK_COUNT);
        return captureState();
    }

    /** Returns the state after a single idle check, which may be premature on a busy machine. */
    Ending captureStateAtFirstIdle() {
        new ClusterWaiter(testRun).awaitIdle(1);
        return captureState();
    }

    RunHistory.Snapshot history() {
        return recorder.snapshotHistory(captureState());
    }

    private Ending captureState() {
        List<Item> items = Stream.concat(
                        writtenObjects()
                                .flatMap(objectRef ->
                                        objectCache.get(objectRef).stream().map(object -> toItem(object, ""))),
                        targets().all().stream().flatMap(this::readItemsIn))
                .toList();
        return Ending.of(items, namespace).with(captureFakes());
    }

    /** Returns what the run has added to the fakes. */
    private Ending captureFakes() {
        return captureExternalState().without(initialState);
    }

    @Override
    public synchronized boolean isIdle() {
        if (failure != null) {
            throw failure;
        }
        OperatorProcess process = currentProcess;
        return process != null
                && process.operators().isIdle()
                && targets().isIdle()
                && process.isIdle() // before the next check, which costs a request per object
                && writtenObjects().allMatch(objectRef -> isObservedByOperators(objectRef, process.proxy()))
                && process.isIdle()
                && process.operators().isIdle();
    }

    private synchronized boolean isReconciling() {
        return currentProcess != null && !currentProcess.operators().isIdle();
    }

    /** Fewer checks are needed here, because the proxy knows which events are in flight. */
    @Override
    public int requiredIdleChecks() {
        return 2;
    }

    /**
     * Returns whether the operators have received an object's current version, which on a busy machine may lag behind
     * their appearing idle.
     */
    private boolean isObservedByOperators(ObjectRef objectRef, ApiProxy proxy) {
        if (objectRef.namespace() != null && !objectRef.namespace().equals(namespace)) {
            return true;
        }
        return objectCache
                .get(objectRef)
                .map(it -> proxy.hasTold(
                        objectRef.apiVersion(),
                        objectRef.kind(),
                        it.getMetadata().getResourceVersion()))
                .orElse(true);
    }

    @Override
    public synchronized Optional<String> startupProblem() {
        return currentProcess == null
                ? Optional.of("the application is starting again")
                : currentProcess.operators().startupProblem();
    }

    @Override
    public synchronized Optional<Explanation> explain(ObjectRef resource) {
        return currentProcess == null
                ? Optional.empty()
                : currentProcess.operators().explain(resource);
    }

    @Override
    public Optional<String> explainUnwatched(String other) {
        return other.equals(namespace)
                ? Optional.empty()
                : Optional.of(
                        "While faults are explored, the operators reconcile resources only in the test's namespace.");
    }

    @Override
    public void advanceClock(Duration by) {
        application.clock().advance(by);
    }

    @Override
    public List<String> describeDeniedRequests() {
        return Stream.concat(
                        application.permissions().describeDeniedRequests().stream(),
                        targets().describeDeniedRequests())
                .toList();
    }

    @Override
    public WaitLimit limitObjectWait(Duration timeout) {
        // A fault may make the operators start over.
        WaitBudget budget = new WaitBudget(timeout.multipliedBy(2), faultPlan.hasFault());
        return elapsed -> hasFailed() ? Optional.of(elapsed) : check(budget, elapsed, isIdle());
    }

    @Override
    public WaitLimit limitIdleWait(Duration timeout) {
        WaitBudget budget = new WaitBudget(timeout.multipliedBy(2), false);
        return elapsed -> check(budget, elapsed, false);
    }

    private Optional<Duration> check(WaitBudget budget, Duration elapsed, boolean idle) {
        WaitBudget.Decision decision = budget.next(elapsed, idle, progress());
        if (decision instanceof WaitBudget.AdvanceClock(Duration by)) {
            advanceClock(by);
        }
        return decision instanceof WaitBudget.TimeOut ? Optional.of(elapsed) : Optional.empty();
    }

    private long progress() {
        return faultPlan.writes().stream()
                .collect(Collectors.groupingBy(write -> List.of(write.verb(), write.kind()), Collectors.counting()))
                .values()
                .stream()
                .mapToLong(count -> Math.min(count, MAX_PROGRESS_PER_OPERATION))
                .sum();
    }

    private synchronized boolean hasFailed() {
        return failure != null;
    }

    /** Deletes the run's objects while the operators are still running. */
    @Override
    public void close() {
        application.cluster().resetDelegate();
        invariants().clear();
        try {
            application
                    .testContext()
                    .getBean(TestNamespace.class)
                    .recordDenial(new TestCleanup(testRun, namespace).run());
            if (keepProcessForReuse && tryAwaitIdle()) {
                // An in-flight write may have arrived after the namespace was discarded.
                SharedCluster.get().discardNamespace(namespace);
                releaseProcess();
            }
        } finally {
            closeProcesses();
            targets().discardNamespacesFor(namespace);
        }
    }

    private boolean tryAwaitIdle() {
        try {
            new ClusterWaiter(testRun).awaitIdle(1);
            return true;
        } catch (AssertionError e) {
            return false;
        }
    }

    private synchronized void releaseProcess() {
        if (currentProcess != null) {
            application.processPool().release(currentProcess);
            currentProcess = null;
        }
    }

    private synchronized void closeProcesses() {
        finished = true;
        crashedProcesses.forEach(OperatorProcess::close);
        if (currentProcess != null) {
            currentProcess.close();
        }
    }

    /** Stops the process gracefully, if one is running. */
    private void stopProcess() {
        OperatorProcess stopped;
        synchronized (this) {
            stopped = currentProcess;
            currentProcess = null;
        }
        if (stopped != null) {
            stopped.close();
        }
    }

    private void startProcess() {
        ApiProxy proxy = new ApiProxy(application.server(), namespace, faultPlan, recorder);
        ProcessEnvironment environment = new ProcessEnvironment(
                application,
                namespace,
                proxy.url(),
                proxy.token(),
                config -> new LocalClientFactory(proxy.transport(), config),
                proxy::call,
                SharedCluster.get().clock(),
                null,
                targets().all().stream()
                        .map(target -> target.toTarget(proxy.transportTo(target.name(), target.server())))
                        .toList());
        OperatorProcess started;
        try {
            started = OperatorProcess.start(application.processPool().takeNew(), environment, proxy);
        } catch (RuntimeException e) {
            boolean died = proxy.isDead();
            proxy.close();
            if (died) {
                return; // the process crashed, and its successor is running
            }
            throw e;
        }
        synchronized (this) {
            if (finished) {
                started.close();
            } else if (proxy.isDead()) {
                crashedProcesses.add(started);
            } else {
                currentProcess = started;
            }
        }
    }

    /** The crashed process is left waiting for responses until the run ends, so that it has no further effects. */
    private synchronized void onCrash() {
        if (currentProcess != null) {
            crashedProcesses.add(currentProcess);
        }
        currentProcess = null;
        Thread.ofPlatform().name("restart").start(() -> {
            try {
                startProcess();
            } catch (RuntimeException e) {
                synchronized (this) {
                    failure = e;
                }
            }
        });
    }

    private Ending captureExternalState() {
        return application.captureFakes(namespace);
    }

    /** All objects that the operators or the test have written in the test's own cluster. */
    private Stream<ObjectRef> writtenObjects() {
        return Stream.concat(objectsWrittenIn(""), testRun.appliedObjects().allOldestFirst().stream())
                .distinct();
    }

    private Stream<ObjectRef> objectsWrittenIn(String target) {
        return faultPlan.objects().stream()
                .filter(write -> write.target().equals(target))
                .flatMap(write -> toObjectRef(write).stream())
                .distinct();
    }

    private Optional<ObjectRef> toObjectRef(Write write) {
        return write.name().endsWith("*")
                ? Optional.empty()
                : Optional.of(new ObjectRef(
                        write.apiVersion(),
                        write.kind(),
                        write.namespace() == null ? null : write.namespace().replace(Write.HOME, namespace),
                        write.name().replace(Write.HOME, namespace)));
    }

    private Stream<Item> readItemsIn(EmbeddedTarget target) {
        GenericResourceClient objects = target.objects();
        return objectsWrittenIn(target.name())
                .flatMap(objectRef ->
                        Stream.ofNullable(objects.resource(objectRef).get()))
                .map(object -> toItem(object, target.name()));
    }

    private Item toItem(GenericKubernetesResource object, String target) {
        String location = object.getMetadata().getNamespace();
        return ClusterObject.of(
                (location == null || location.equals(namespace) ? "" : location + "/")
                        + object.getMetadata().getName()
                        + Write.suffixFor(target),
                Objects.requireNonNull(testRun.objectAccess().serialization().convertValue(object, JsonNode.class)));
    }
}
