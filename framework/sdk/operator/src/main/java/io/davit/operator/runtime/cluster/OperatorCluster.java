package io.davit.operator.runtime.cluster;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.controller.RunningController;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.explain.Explanations;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.leaderelection.LeaderCallGuard;
import io.davit.operator.runtime.leaderelection.LeaderElection;
import io.davit.operator.runtime.leaderelection.LeaderWriteInterceptor;
import io.davit.operator.runtime.leaderelection.Leadership;
import io.davit.operator.runtime.metrics.Gauges;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.reconcile.RunningOperator;
import io.davit.operator.runtime.reconcile.SharedRuntime;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.workqueue.Backoff;
import io.davit.operator.runtime.workqueue.WorkerPool;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Runs all operators of an application against one cluster, like controller-runtime's manager.
 *
 * <p>Caches sync before this replica becomes the leader, so that failover is immediate.
 */
public final class OperatorCluster implements AutoCloseable {

    private final String name;
    private final KubernetesClient client;
    private final Settings settings;
    private final Leadership leadership;
    private final LeaderCallGuard asLeader;
    private final WorkerPool workerPool;
    private final InformerFactory informerFactory;
    private final JosdkReconcilers plain;
    private final List<RunningOperator<?>> operators;
    private final List<RunningController> controllers;
    private final EventRecorder events;
    private final Gauges gauges;
    private volatile boolean started;

    /**
     * @param name the cluster's name, if there are several
     * @param client the client, which is closed with the cluster
     */
    public OperatorCluster(
            String name,
            KubernetesClient client,
            KubernetesJson json,
            Settings settings,
            OperatorClock clock,
            Telemetry telemetry,
            OperatorBeans beans) {
        this.name = name;
        this.client = client;
        this.settings = settings;
        this.workerPool = new WorkerPool(settings.workers());
        this.leadership = settings.lease()
                .<Leadership>map(lease -> new LeaderElection(
                        client,
                        lease.namespace(),
                        lease.name(),
                        lease.identity(),
                        lease.times(),
                        System::nanoTime,
                        this::lead,
                        this::follow))
                .orElseGet(() -> Leadership.alone(this::lead));
        this.asLeader = new LeaderCallGuard(leadership::isLeading);
        KubernetesClient leading = ClientVariant.of(client, "leader", new LeaderWriteInterceptor(leadership));
        ApiClient api = new ApiClient(leading, json, settings.requestTimeout());
        this.informerFactory = new InformerFactory(api);
        Settings.Retry retry = settings.retry();
        this.events = new EventRecorder(api, clock);
        this.plain = new JosdkReconcilers(leading, json, events, settings, beans.reconcilers());
        SharedRuntime shared = new SharedRuntime(
                api,
                asLeader,
                informerFactory,
                workerPool,
                events,
                clock,
                telemetry,
                settings.namespaces(),
                () -> new Backoff<>(retry.initialInterval(), retry.maxInterval(), retry.multiplier()));
        operators = beans.operators().entrySet().stream()
                .<RunningOperator<?>>map(each -> shared.operator(each.getKey(), each.getValue()))
                .toList();
        controllers = beans.controllers().stream()
                .map(controller -> new RunningController(
                        controller, settings.accounts().client(controller, leading), leading, shared))
                .toList();
        this.gauges = new Gauges(telemetry);
        gauges.add(
                "leader.election.master.status",
                "Whether this replica is the leader",
                "name",
                settings.lease().map(Settings.Lease::name).orElse(name),
                leadership,
                each -> each.isLeading() ? 1 : 0);
    }

    public String name() {
        return name;
    }

    /** Syncs all caches, and starts reconciling as soon as this replica is the leader. */
    public void start() {
        informerFactory.start(
                operators.stream().flatMap(RunningOperator::watches).toList(), settings.startTimeout());
        operators.forEach(RunningOperator::start);
        plain.start();
        controllers.forEach(controller -> controller.start(settings.startTimeout()));
        started = true;
        leadership.start();
    }

    public boolean isStarted() {
        return started;
    }

    public boolean isLeading() {
        return leadership.isLeading();
    }

    /** Whether every watch is connected. */
    public boolean isHealthy() {
        return started
                && operators.stream().allMatch(RunningOperator::isHealthy)
                && controllers.stream().allMatch(RunningController::isHealthy)
                && plain.isHealthy();
    }

    /**
     * Returns whether no work is running, queued or due, and the watches have reported all of the operators' own
     * writes.
     */
    public boolean isQuiet() {
        return started
                && workerPool.running() == 0
                && workerPool.waiting() == 0
                && operators.stream().allMatch(RunningOperator::isQuiet)
                && plain.isQuiet()
                && controllers.stream().allMatch(RunningController::isQuiet);
    }

    /** Returns, for each watch, the {@code resourceVersion} up to which events have been dispatched. */
    public LongStream revisions() {
        return informerFactory.revisions();
    }

    /** Whether the caches hold what the API server lists now. Lists every watched kind, so it is meant for tests. */
    public boolean cachesMatchServer() {
        return informerFactory.matchServer();
    }

    public int waiting() {
        return workerPool.waiting();
    }

    public int running() {
        return workerPool.running();
    }

    /** The annotated operators by name. */
    public List<RunningOperator<?>> operators() {
        return operators;
    }

    public EventRecorder events() {
        return events;
    }

    public List<RunningController> controllers() {
        return controllers;
    }

    public Explanations explanations(String operator) {
        return operators.stream()
                .filter(each -> each.plan().name().equals(operator))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no operator " + operator))
                .explanations();
    }

    /** Lets running reconciles finish, then gives up the leadership. */
    @Override
    public void close() {
        started = false;
        workerPool.stop(settings.stopTimeout());
        operators.forEach(RunningOperator::close);
        controllers.forEach(RunningController::close);
        plain.close();
        asLeader.interruptAll();
        leadership.close();
        informerFactory.close();
        gauges.close();
        client.close();
    }

    private void lead() {
        operators.forEach(RunningOperator::lead);
        workerPool.open();
        plain.lead();
        Thread.ofVirtual().name("strays").start(() -> operators.forEach(RunningOperator::adoptStrays));
    }

    private void follow() {
        workerPool.close();
        operators.forEach(RunningOperator::follow);
        asLeader.interruptAll();
        plain.follow();
    }
}
