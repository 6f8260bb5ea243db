package io.davit.test;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.runtime.explain.Explanation;
import io.davit.operator.runtime.reconcile.ExternalCallInterceptor;
import io.davit.test.OperatorProcess.ProcessEnvironment;
import io.davit.test.ending.ClusterObject;
import io.davit.test.ending.Ending;
import io.davit.test.ending.Item;
import io.davit.test.ending.OutsideWorld;
import io.davit.test.ending.RunHistory;
import io.davit.test.fault.ApiProxy;
import io.davit.test.fault.Fault;
import io.davit.test.fault.FaultPlan;
import io.davit.test.fault.Write;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.StatusDetails;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run of an {@link ExploreFaults} test, in a new namespace. When the application's process dies, the next one starts. */
final class FaultRun implements RunningOperators, AutoCloseable {

    /**
     * The steps by which the clock advances when nothing else happens, so that operators resync what they may have
     * missed.
     */
    private static final List<Duration> CLOCK_JUMPS =
            List.of(Duration.ofSeconds(10), Duration.ofMinutes(1), Duration.ofMinutes(11), Duration.ofHours(1));

    private final ExploredApplication application;
    private final FaultPlan plan;
    private final String namespace;
    private final TestRun run;
    private final ObjectReadCache objects;
    private final ProcessEnvironment environment;
    private final Ending initialState;
    private final RunRecorder recorder;
    private final boolean inheritedProcess;
    private final long deadline;
    private final Queue<Duration> clockJumps = new ArrayDeque<>(CLOCK_JUMPS);
    private final List<OperatorProcess> crashedProcesses = new ArrayList<>();
    private @Nullable OperatorProcess currentProcess;
    private @Nullable RuntimeException failure;
    private boolean keepsProcess;
    private boolean finished;

    /**
     * Starts the application unless the previous run's process can be reused, and blocks until the operators are ready.
     */
    FaultRun(ExploredApplication application, FaultPlan plan) {
        this.application = application;
        this.plan = plan;
        OperatorProcess left = application.processes().takeReusable();
        this.currentProcess = left;
        this.inheritedProcess = left != null;
        this.namespace = left != null ? left.namespace() : TestNamespace.nameFor(application.testClass());
        this.run = application.run(this);
        this.objects = new ObjectReadCache(SharedCluster.get(), run.objects());
        this.deadline = System.nanoTime() + 2 * application.timeout().toNanos();
        this.environment = new ProcessEnvironment(
                namespace,
                application.config(),
                application.json(),
                application.externalBeans(),
                ExternalCallInterceptor.NONE);
        application.initialState().restore();
        this.initialState = externalState();
        this.recorder = new RunRecorder(namespace, this::externalState, this::onCrash);
        application.permissions().requests().addNamespace(namespace);
        application.cluster().setDelegate(new LiveCluster(run, namespace));
        try {
            if (left != null) {
                left.proxy().follow(plan, recorder);
            }
            TestNamespace.create(namespace, run.objects().client());
            if (left == null) {
                start();
            } else {
                left.restoreStateKeys(run.objects().client());
            }
            new Waits(run).untilIdle(1);
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    FaultPlan plan() {
        return plan;
    }

    /** Returns whether the run reused the process of an earlier run, which may have leftover state. */
    boolean hasInheritedProcess() {
        return inheritedProcess;
    }

    /** Keeps the process for the next run, if the cluster can empty a namespace immediately. */
    synchronized void keepProcess() {
        keepsProcess = application.dependsOnlyOnOperators();
        if (keepsProcess && currentProcess != null) {
            currentProcess.saveStateKeys(run.objects().client());
        }
    }

    @Override
    public GenericKubernetesResource apply(ObjectRef object, Supplier<GenericKubernetesResource> request) {
        GenericKubernetesResource applied = performTestChange("apply", object, () -> {
            GenericKubernetesResource stored = request.get();
            recorder.recordApply(
                    Objects.requireNonNull(run.objects().serialization().convertValue(stored, JsonNode.class)));
            return stored;
        });
        plan.applied(applied);
        return applied;
    }

    @Override
    public void delete(ObjectRef object, Supplier<List<StatusDetails>> request) {
        performTestChange("delete", object, request);
    }

    private <T> T performTestChange(String verb, ObjectRef object, Supplier<T> request) {
        // An apply names the run's namespace even if the kind is cluster-scoped.
        String location =
                Objects.requireNonNullElse(object.namespace(), namespace).replace(namespace, Write.HOME);
        String name = Objects.toString(object.name(), "").replace(namespace, Write.HOME);
        recorder.beforeTestStep();
        Fault fault = plan.beforeChange(new Write(verb, "", object.apiVersion(), object.kind(), location, name));
        if (fault == Fault.DOWN_DURING) {
            return whileStopped(request);
        }
        if (fault == Fault.RESTART_BEFORE) {
            whileStopped(() -> true);
        } else if (fault == Fault.RESTORE_BEFORE) {
            restoreDependents();
        }
        return request.get();
    }

    /** Call after the last statement of the test. */
    void finish() {
        recorder.beforeTestStep();
        if (plan.atEnd() == Fault.RESTORE_AT_END) {
            restoreDependents();
        }
    }

    private void restoreDependents() {
        whileStopped(() -> RestoredDependents.restore(run.objects(), dependents()))
                .verifySecrets();
    }

    /** The existing objects that the operators have created, oldest first. */
    List<ObjectRef> dependents() {
        return plan.objects().stream()
                .filter(Write::mayCreate)
                .flatMap(write -> objectRef(write).stream())
                .distinct()
                .filter(objectRef -> !run.applied().all().contains(objectRef)
                        && objects.get(objectRef).isPresent())
                .toList();
    }

    /** Stops the operators once they are idle, and returns when a new process is idle again. */
    private <T> T whileStopped(Supplier<T> action) {
        new Waits(run).untilIdle();
        OperatorProcess stopped;
        synchronized (this) {
            stopped = Objects.requireNonNull(currentProcess);
            currentProcess = null;
        }
        stopped.close();
        T result;
        try {
            result = action.get();
        } finally {
            start(); // the test may expect the action to throw
        }
        new Waits(run).untilIdle();
        return result;
    }

    /** Returns the final state once the operators are idle. */
    Ending finalState() {
        new Waits(run).untilIdle(IDLE_CHECKS);
        return currentState();
    }

    /** Returns the state after a single idle check, which may be premature on a busy machine. */
    Ending provisionalState() {
        new Waits(run).untilIdle(1);
        return currentState();
    }

    RunHistory.Snapshot history() {
        return recorder.history(currentState());
    }

    private Ending currentState() {
        List<Item> items = writtenObjects()
                .flatMap(objectRef -> readItem(objectRef).stream())
                .toList();
        return Ending.of(items, namespace).with(externalState().without(initialState));
    }

    @Override
    public synchronized boolean isIdle() {
        if (failure != null) {
            throw failure;
        }
        OperatorProcess process = currentProcess;
        return process != null
                && process.operators().isIdle()
                && writtenObjects().allMatch(objectRef -> isObserved(objectRef, process.proxy()))
                && process.isIdle()
                && process.operators().isIdle();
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
    private boolean isObserved(ObjectRef objectRef, ApiProxy proxy) {
        if (objectRef.namespace() != null && !objectRef.namespace().equals(namespace)) {
            return true;
        }
        return objects.get(objectRef)
                .map(it -> proxy.hasTold(
                        objectRef.apiVersion(),
                        objectRef.kind(),
                        it.getMetadata().getResourceVersion()))
                .orElse(true);
    }

    @Override
    public synchronized Optional<String> problem() {
        return currentProcess == null
                ? Optional.of("the application is starting again")
                : currentProcess.operators().problem();
    }

    @Override
    public synchronized Optional<Explanation> explain(ObjectRef resource) {
        return currentProcess == null
                ? Optional.empty()
                : currentProcess.operators().explain(resource);
    }

    @Override
    public void advanceClock(Duration by) {
        application.clock().advance(by);
    }

    @Override
    public List<String> describeDeniedRequests() {
        return application.permissions().describeDeniedRequests();
    }

    @Override
    public boolean tryUnblock() {
        if (hasFailed() || System.nanoTime() - deadline > 0) {
            return false;
        }
        if (!plan.hasFault() || !isIdle()) {
            return true;
        }
        Duration leap = clockJumps.poll();
        if (leap != null) {
            advanceClock(leap);
        }
        return leap != null || !application.dependsOnlyOnOperators();
    }

    private synchronized boolean hasFailed() {
        return failure != null;
    }

    /** Deletes the run's objects while the operators are still running. */
    @Override
    public void close() {
        application.cluster().resetDelegate();
        try {
            application.testContext().getBean(TestNamespace.class).recordDenial(new TestCleanup(run, namespace).run());
            if (keepsProcess && becomesIdle()) {
                // An in-flight write may have arrived after the namespace was discarded.
                SharedCluster.get().discardNamespace(namespace);
                releaseProcess();
            }
        } finally {
            endRun();
        }
    }

    private boolean becomesIdle() {
        try {
            new Waits(run).untilIdle(1);
            return true;
        } catch (AssertionError e) {
            return false;
        }
    }

    private synchronized void releaseProcess() {
        if (currentProcess != null) {
            application.processes().release(currentProcess);
            currentProcess = null;
        }
    }

    private synchronized void endRun() {
        finished = true;
        crashedProcesses.forEach(OperatorProcess::close);
        if (currentProcess != null) {
            currentProcess.close();
        }
    }

    private void start() {
        ApiProxy proxy = new ApiProxy(application.server(), namespace, plan, recorder);
        OperatorProcess started;
        try {
            started = OperatorProcess.start(application.processes().takeNew(), environment, proxy);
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
                start();
            } catch (RuntimeException e) {
                synchronized (this) {
                    failure = e;
                }
            }
        });
    }

    private Ending externalState() {
        return Ending.of(OutsideWorld.of(application.externalBeans().byName().values()), namespace);
    }

    /** All objects that the operators or the test have written. */
    private Stream<ObjectRef> writtenObjects() {
        return Stream.concat(
                        plan.objects().stream().flatMap(write -> objectRef(write).stream()),
                        run.applied().all().stream())
                .distinct();
    }

    private Optional<ObjectRef> objectRef(Write write) {
        return write.name().endsWith("*")
                ? Optional.empty()
                : Optional.of(new ObjectRef(
                        write.apiVersion(),
                        write.kind(),
                        write.namespace() == null ? null : write.namespace().replace(Write.HOME, namespace),
                        write.name().replace(Write.HOME, namespace)));
    }

    private Optional<Item> readItem(ObjectRef objectRef) {
        boolean inOtherNamespace =
                objectRef.namespace() != null && !objectRef.namespace().equals(namespace);
        return objects.get(objectRef)
                .map(it -> ClusterObject.of(
                        (inOtherNamespace ? objectRef.namespace() + "/" : "") + objectRef.name(),
                        Objects.requireNonNull(run.objects().serialization().convertValue(it, JsonNode.class))));
    }
}
