package io.davit.operator.runtime.cluster;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.controller.RunningController;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.explain.Explanations;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.informer.SelectedNamespaces;
import io.davit.operator.runtime.leaderelection.InstalledLeases;
import io.davit.operator.runtime.leaderelection.LeaderCallGuard;
import io.davit.operator.runtime.leaderelection.LeaderElection;
import io.davit.operator.runtime.leaderelection.LeaderWriteInterceptor;
import io.davit.operator.runtime.leaderelection.Leadership;
import io.davit.operator.runtime.leaderelection.LeaseHolder;
import io.davit.operator.runtime.leaderelection.OutOfClusterLeadership;
import io.davit.operator.runtime.metrics.Gauges;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.reconcile.startup.RunningOperator;
import io.davit.operator.runtime.reconcile.startup.SharedRuntime;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.schedule.Platform;
import io.davit.operator.runtime.sharding.LocalShards;
import io.davit.operator.runtime.sharding.Sharding;
import io.davit.operator.runtime.workqueue.Backoff;
import io.davit.operator.runtime.workqueue.WorkerPool;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs all operators of an application against one cluster, like controller-runtime's manager.
 *
 * <p>A standby replica keeps its caches synced, so that failover is immediate. With sharding, every
 * replica runs the annotated operators for its shards, and the leader also runs the other controllers.
 */
public final class OperatorCluster implements AutoCloseable {

    /** It is short, because an unreachable API server would delay each shutdown by it. */
    private static final Duration EVENT_FLUSH_TIMEOUT = Duration.ofSeconds(2);

    private final String name;
    private final KubernetesClient client;
    private final Settings settings;
    private final OperatorClock clock;
    private final Platform platform;
    private final Set<String> operatorNames;
    private final Leadership leadership;
    private final @Nullable Sharding sharding;
    private final LeaderCallGuard leaderGuard;
    private final WorkerPool workerPool;
    private final InformerFactory informerFactory;
    private final SelectedNamespaces selectedNamespaces;
    private final EventRecorder leaderEvents;
    private final JosdkReconcilers josdkReconcilers;
    private final SharedRuntime operatorRuntime;
    private final List<RunningOperator> operators;
    private final List<RunningController> controllers;
    private final Gauges gauges;
    private final List<Startup> startups;
    private final Lock startLock = new ReentrantLock();
    private volatile boolean started;
    private volatile boolean leadershipStarted;
    private boolean closed;
    private int term;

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
        this(name, client, json, settings, clock, telemetry, beans, () -> "", plan -> {});
    }

    /**
     * @param lastRewind see {@link ApiClient#lastRewind}
     * @param precondition throws while an operator cannot start
     */
    public OperatorCluster(
            String name,
            KubernetesClient client,
            KubernetesJson json,
            Settings settings,
            OperatorClock clock,
            Telemetry telemetry,
            OperatorBeans beans,
            Supplier<String> lastRewind,
            Consumer<OperatorPlan> precondition) {
        this.name = name;
        this.client = client;
        this.settings = settings;
        this.clock = clock;
        this.platform = clock.platform();
        this.operatorNames =
                beans.operators().keySet().stream().map(OperatorPlan::name).collect(Collectors.toSet());
        this.workerPool = new WorkerPool(settings.maxConcurrentReconciles(), platform);
        this.sharding = settings.lease()
                .filter(lease -> lease.use() == Settings.LeaseUse.SHARDING)
                .map(this::newSharding)
                .orElse(null);
        this.leadership = sharding != null
                ? sharding
                : settings.lease()
                        .map(this::newLeadership)
                        .orElseGet(() -> Leadership.withoutElection(this::startLeading));
        LocalShards shards = sharding == null ? LocalShards.unsharded() : sharding.shards();
        this.leaderGuard = new LeaderCallGuard(leadership::isLeading);
        KubernetesClient leaderOnlyClient =
                ClientVariant.derive(client, "leader", new LeaderWriteInterceptor(leadership));
        ApiClient api =
                new ApiClient(leaderOnlyClient, json, settings.requestTimeout(), platform).withLastRewind(lastRewind);
        this.informerFactory = sharding == null ? new InformerFactory(api) : new InformerFactory(api, shards::isCached);
        this.selectedNamespaces = new SelectedNamespaces(informerFactory, settings.namespaceSelector());
        Settings.Retry retry = settings.retry();
        this.leaderEvents = new EventRecorder(api, clock);
        this.josdkReconcilers = new JosdkReconcilers(
                leaderOnlyClient,
                json,
                leaderEvents,
                settings,
                new JosdkMetrics(telemetry, clock, selectedNamespaces, leadership::isLeading),
                new JosdkNamespaces(api, settings.namespaces(), clock),
                selectedNamespaces,
                beans);
        SharedRuntime shared = new SharedRuntime(
                api,
                leaderGuard,
                shards,
                informerFactory,
                workerPool,
                leaderEvents,
                clock,
                telemetry,
                settings.namespaces(),
                selectedNamespaces,
                () -> new Backoff<>(retry.initialInterval(), retry.maxInterval(), retry.multiplier()));
        this.operatorRuntime = sharding == null
                ? shared
                : shared.withLeadershipCheck(
                        sharding::hasLease, client, new WorkerPool(settings.maxConcurrentReconciles(), platform));
        operators = beans.operators().entrySet().stream()
                .map(each -> operatorRuntime.newOperator(
                        each.getKey(),
                        each.getValue(),
                        beans.externalCallInterceptor(),
                        settings.pacing(),
                        settings.maxConcurrentCalls(),
                        settings.readyMessageDelay(),
                        settings.stateKeySecret(),
                        beans.objectSettings()))
                .toList();
        controllers = beans.controllers().stream()
                .map(controller -> new RunningController(
                        controller,
                        settings.controllerTokens().clientFor(controller, leaderOnlyClient),
                        leaderOnlyClient,
                        shared))
                .toList();
        this.startups = createStartups(precondition, !beans.reconcilers().isEmpty());
        this.gauges = new Gauges(telemetry);
        startups.forEach(startup -> gauges.register(
                "davit.operator.watching",
                "Whether the operator has started and its watches are connected",
                "controller",
                startup.name(),
                startup,
                each -> each.isWatching() ? 1 : 0));
        gauges.register(
                "leader.election.master.status",
                "Whether this replica is the leader",
                "name",
                settings.lease().map(Settings.Lease::name).orElse(name),
                leadership,
                each -> each.isLeading() ? 1 : 0);
        operators.stream()
                .filter(each -> each.plan().has(Role.EXTERNAL) || each.plan().has(Role.CLEANUP))
                .forEach(each -> gauges.register(
                        "davit.operator.waiting.calls",
                        "The number of external calls that wait because of max-concurrent-calls",
                        "controller",
                        each.plan().name(),
                        each,
                        RunningOperator::waitingCallCount));
        if (sharding != null) {
            ShardMetrics.register(gauges, settings.lease().orElseThrow().name(), sharding, operators);
        }
    }

    private List<Startup> createStartups(Consumer<OperatorPlan> precondition, boolean hasReconcilers) {
        Duration timeout = settings.cacheSyncTimeout();
        List<Startup> all = new ArrayList<>();
        for (RunningOperator operator : operators) {
            Runnable attempt = () -> {
                precondition.accept(operator.plan());
                informerFactory.start(operator.discoverCaches(), timeout);
                operator.start();
            };
            all.add(new Startup(operator.plan().name(), attempt, operator::isHealthy, platform));
        }
        if (hasReconcilers) {
            all.add(new Startup("java-operator-sdk", josdkReconcilers::start, josdkReconcilers::isHealthy, platform));
        }
        controllers.forEach(
                each -> all.add(new Startup(each.name(), () -> each.start(timeout), each::isHealthy, platform)));
        return List.copyOf(all);
    }

    private Leadership newLeadership(Settings.Lease lease) {
        return lease.use() == Settings.LeaseUse.STANDBY
                ? new OutOfClusterLeadership(
                        client,
                        new InstalledLeases(
                                lease.name(), operatorNames, lease.times().leaseDuration()),
                        lease.times().retryPeriod(),
                        platform,
                        this::startLeading,
                        this::stopLeading)
                : newLeaderElection(lease, lease::identity, this::startLeading, this::stopLeading);
    }

    private LeaderElection newLeaderElection(
            Settings.Lease lease, LeaseHolder holder, Runnable onStart, Runnable onStop) {
        return new LeaderElection(
                client, lease.namespace(), lease.name(), operatorNames, holder, lease.times(), clock, onStart, onStop);
    }

    private Sharding newSharding(Settings.Lease lease) {
        return new Sharding(
                lease.identity(),
                lease.times(),
                platform,
                (holder, onStop) -> newLeaderElection(lease, holder, () -> {}, onStop),
                new ShardedOperators(this::operators, this::operatorRuntime),
                this::startLeadingControllers,
                this::stopLeadingControllers);
    }

    private SharedRuntime operatorRuntime() {
        return operatorRuntime;
    }

    private Stream<WorkerPool> workerPools() {
        return Stream.of(workerPool, operatorRuntime.workerPool()).distinct();
    }

    /** Returns this replica's membership among the sharded replicas, if sharding is enabled. */
    public Optional<Sharding> sharding() {
        return Optional.ofNullable(sharding);
    }

    public String name() {
        return name;
    }

    /** Blocks until all operators have started, and throws if one cannot. */
    public void start() {
        selectedNamespaces.start(settings.cacheSyncTimeout());
        startups.forEach(Startup::run);
        onStartAttempt();
    }

    /**
     * Starts each operator in the background, and retries those that cannot start. An operator reconciles as soon as its
     * own caches have synced and this replica is the leader.
     *
     * @param onProgress called after each attempt
     */
    public void startIndependently(Runnable onProgress) {
        selectedNamespaces.start(settings.cacheSyncTimeout());
        startups.forEach(startup -> startup.runInBackground(() -> {
            onStartAttempt();
            onProgress.run();
        }));
    }

    /**
     * A replica in which nothing runs must not take the Lease. A shard is acquired for all operators, so with sharding
     * the replica waits for the first attempt of each.
     */
    private void onStartAttempt() {
        startLock.lock();
        try {
            if (closed) {
                return;
            }
            boolean all = startups.stream().allMatch(Startup::isStarted);
            boolean any = all || startups.stream().anyMatch(Startup::isStarted);
            if (!leadershipStarted && any && (sharding == null || isSettled())) {
                leadership.start();
                leadershipStarted = true;
            }
            started = all;
        } finally {
            startLock.unlock();
        }
    }

    /** Whether all operators have started. */
    public boolean isStarted() {
        return started;
    }

    /** Whether this replica works or stands by for at least one operator. */
    public boolean isActive() {
        return leadershipStarted;
    }

    /** Whether each operator has started, or has failed to. */
    public boolean isSettled() {
        return startups.stream().allMatch(Startup::isSettled);
    }

    /** Returns why operators cannot start, by their names. */
    public Map<String, String> startupErrors() {
        Map<String, String> errors = new TreeMap<>();
        for (Startup startup : startups) {
            if (startup.failure() instanceof String failure) {
                errors.put(startup.name(), failure);
            }
        }
        return errors;
    }

    /** Returns the names of the operators that have not started, or that have a disconnected watch. */
    public List<String> operatorsNotWatching() {
        return startups.stream()
                .filter(each -> !each.isWatching())
                .map(Startup::name)
                .toList();
    }

    public boolean isLeading() {
        return leadership.isLeading();
    }

    /** Returns the configured namespaces in which the API server denies a watch. */
    public List<String> forbiddenNamespaces() {
        return settings.namespaces().stream()
                .filter(namespace -> informerFactory.isForbidden(namespace) || josdkReconcilers.isForbidden(namespace))
                .sorted()
                .toList();
    }

    /** Whether every watch is connected, except in {@linkplain #forbiddenNamespaces forbidden namespaces}. */
    public boolean isHealthy() {
        return started && selectedNamespaces.isHealthy() && startups.stream().allMatch(Startup::isWatching);
    }

    /**
     * Returns whether no work is running, queued or due, and the watches have reported all of the operators' own
     * writes.
     */
    public boolean isIdle() {
        return started
                && (sharding == null || sharding.isInSyncWithAssignment())
                && activeWorkerCount() == 0
                && queueDepth() == 0
                && operators.stream().allMatch(RunningOperator::isIdle)
                && josdkReconcilers.isIdle()
                && controllers.stream().allMatch(RunningController::isIdle);
    }

    /** Returns, for each watch, the {@code resourceVersion} up to which events have been dispatched. */
    public LongStream watchResourceVersions() {
        return informerFactory.revisions();
    }

    /** Whether the caches hold what the API server lists now. Lists every watched kind, so it is meant for tests. */
    public boolean cachesMatchServer() {
        return informerFactory.cachesMatchServer()
                && operators.stream().allMatch(operator -> operator.targets().cachesMatchServers());
    }

    public int queueDepth() {
        return workerPools().mapToInt(WorkerPool::queueDepth).sum();
    }

    public int activeWorkerCount() {
        return workerPools().mapToInt(WorkerPool::activeWorkerCount).sum();
    }

    /** The annotated operators by name. */
    public List<RunningOperator> operators() {
        return operators;
    }

    public EventRecorder eventRecorder() {
        return operatorRuntime.eventRecorder();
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

    /** Lets running reconciles finish and sends their Events, then releases the leadership. */
    @Override
    public void close() {
        stopStarting();
        workerPools().forEach(pool -> pool.stop(Duration.ZERO));
        long deadline = platform.nanoTime() + settings.shutdownTimeout().toNanos();
        workerPools().forEach(pool -> pool.stop(Duration.ofNanos(deadline - platform.nanoTime())));
        operators.forEach(operator -> operator.calls().drain(deadline));
        operators.forEach(RunningOperator::close);
        controllers.forEach(RunningController::close);
        josdkReconcilers.close();
        leaderGuard.interruptAll();
        operatorRuntime.leaderGuard().interruptAll();
        flushEvents();
        leadership.close();
        informerFactory.close();
        gauges.close();
        client.close();
    }

    private void stopStarting() {
        startups.forEach(Startup::cancel);
        startLock.lock();
        try {
            closed = true;
            started = false;
        } finally {
            startLock.unlock();
        }
        startups.forEach(Startup::awaitCancellation);
    }

    /** An Event can be sent only while this replica holds the Lease. */
    private void flushEvents() {
        long deadline = platform.nanoTime() + EVENT_FLUSH_TIMEOUT.toNanos();
        Stream.concat(
                        Stream.of(operatorRuntime.eventRecorder(), leaderEvents),
                        controllers.stream().map(RunningController::eventRecorder))
                .forEach(recorder -> recorder.flush(deadline));
    }

    private void startLeading() {
        if (term != leadership.term()) {
            term = leadership.term();
            operators.forEach(operator -> operator.queue().startTerm());
        }
        operators.forEach(operator -> operator.calls().acceptCalls());
        startLeadingControllers();
        platform.start(
                "strays", () -> operators.forEach(operator -> operator.queue().enqueueUnwatched()));
    }

    private void startLeadingControllers() {
        workerPool.resume();
        josdkReconcilers.startLeading();
    }

    private void stopLeading() {
        workerPool.pause();
        operators.forEach(operator -> operator.calls().interruptAll());
        stopLeadingControllers();
    }

    private void stopLeadingControllers() {
        workerPool.pause();
        leaderGuard.interruptAll();
        josdkReconcilers.stopLeading();
    }
}
