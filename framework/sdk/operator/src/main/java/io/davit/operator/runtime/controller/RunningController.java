package io.davit.operator.runtime.controller;

import io.davit.operator.Events;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.IsolatedCallbacks;
import io.davit.operator.runtime.informer.SelectedNamespaces;
import io.davit.operator.runtime.informer.WatchScope;
import io.davit.operator.runtime.metrics.ReconcileOutcome;
import io.davit.operator.runtime.monitoring.ConditionPoller;
import io.davit.operator.runtime.reconcile.startup.SharedRuntime;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.schedule.Platform;
import io.davit.operator.runtime.workqueue.ControllerLoop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link Controller} in one cluster. */
public final class RunningController implements ControlPlaneCluster, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunningController.class);

    private static final Duration AVAILABILITY_POLL_INTERVAL = Duration.ofSeconds(10);

    private final Controller controller;
    private final String name;
    private final KubernetesClient client;
    private final KubernetesClient sharedClient;
    private final SharedRuntime sharedRuntime;
    private final Set<InformerCache<?>> watchedCaches = new LinkedHashSet<>();
    private final List<AutoCloseable> closeOnStop = new CopyOnWriteArrayList<>();
    private final List<Runnable> startupActions = new ArrayList<>();
    private final List<Supplier<Optional<String>>> startupChecks = new ArrayList<>();
    private final ControllerLoop loop;
    private final ClusterClient clusterClient;
    private final Controller.Reconciler reconciler;
    private @Nullable String primaryKind;
    private @Nullable ConditionPoller conditions;
    private volatile boolean registrationClosed;
    private volatile boolean started;
    private volatile boolean closed;

    /**
     * Lets the controller register its watches, without starting them.
     *
     * @param client the controller's own client
     * @param sharedClient the client that all controllers share
     */
    public RunningController(
            Controller controller,
            KubernetesClient client,
            KubernetesClient sharedClient,
            SharedRuntime sharedRuntime) {
        this.controller = controller;
        this.name = controller.name();
        this.client = client;
        this.sharedClient = sharedClient;
        this.sharedRuntime = sharedRuntime.withClient(client);
        this.clusterClient = new ClusterClient(this.sharedRuntime.api());
        this.loop = sharedRuntime.newControllerLoop(name, new Handler());
        sharedRuntime.selectedNamespaces().onChange(namespace -> loop.resume());
        this.reconciler = controller.start(this);
        this.registrationClosed = true;
    }

    public String name() {
        return name;
    }

    /** Starts the controller now, or in the background once it is {@linkplain Controller#unavailableReason available}. */
    public void start(Duration timeout) {
        Optional<String> reason = controller.unavailableReason(this);
        if (reason.isEmpty()) {
            startWatches(timeout);
            return;
        }
        LOG.warn("{} waits, because {}", name, reason.get());
        Thread poller = platform()
                .newThread(Platform.ThreadType.VIRTUAL, "start of " + name, () -> startWhenAvailable(timeout));
        poller.start();
        onStop(poller::interrupt);
    }

    private void startWhenAvailable(Duration timeout) {
        while (!started && !closed) {
            try {
                platform().sleep(AVAILABILITY_POLL_INTERVAL);
                if (controller.unavailableReason(this).isEmpty() && !closed) {
                    startWatches(timeout);
                    LOG.info("{} has started", name);
                }
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                LOG.warn("{} has not started: {}", name, e.getMessage());
            }
        }
    }

    /** Starts the watches and enqueues the keys of all existing objects. */
    private void startWatches(Duration timeout) {
        sharedRuntime.informerFactory().start(watchedCaches, timeout);
        synchronized (startupActions) {
            started = true;
        }
        startupActions.forEach(Runnable::run);
        startupActions.clear();
        loop.resume();
    }

    SharedRuntime runtime() {
        return sharedRuntime;
    }

    public EventRecorder eventRecorder() {
        return sharedRuntime.eventRecorder();
    }

    public boolean isIdle() {
        return loop.isIdle();
    }

    public boolean isHealthy() {
        return !started || watchedCaches.stream().allMatch(InformerCache::isHealthy);
    }

    /** Returns the descriptions of the {@linkplain #addStartupCheck startup checks} that do not pass. */
    public List<String> failingStartupChecks() {
        return startupChecks.stream().flatMap(check -> check.get().stream()).toList();
    }

    @Override
    public void addStartupCheck(Supplier<Optional<String>> missing) {
        startupChecks.add(missing);
    }

    @Override
    public boolean isLeading() {
        return sharedRuntime.leaderGuard().isLeading();
    }

    @Override
    public KubernetesClient client() {
        return client;
    }

    @Override
    public KubernetesClient commonClient() {
        return sharedClient;
    }

    @Override
    public Platform platform() {
        return sharedRuntime.clock().platform();
    }

    @Override
    public ClusterClient api() {
        return clusterClient;
    }

    @Override
    public Events events() {
        return sharedRuntime.eventRecorder().from(name);
    }

    @Override
    public Events eventsWithClient(KubernetesClient other) {
        return sharedRuntime
                .eventRecorder()
                .through(sharedRuntime.api().through(other))
                .from(name);
    }

    @Override
    public MeterRegistry meters() {
        return sharedRuntime.telemetry().meters();
    }

    @Override
    public Tags meterTags() {
        return sharedRuntime.telemetry().tags();
    }

    @Override
    public Instant now() {
        return sharedRuntime.clock().now();
    }

    @Override
    public <T extends HasMetadata> Cache<T> cache(Class<T> kind, String labelSelector, String fieldSelector) {
        requireRegistrationOpen();
        InformerCache<T> cache = sharedRuntime
                .informerFactory()
                .cacheFor(
                        new WatchScope<>(Kind.of(kind), labelSelector, fieldSelector, sharedRuntime.namespaces(), ""));
        if (watchedCaches.add(cache)) {
            cache.enableStrictReads();
            cache.keepDecoded();
            cache.onAccessRestored(loop::resume);
        }
        return cache;
    }

    @Override
    public <T extends HasMetadata> Cache<T> watch(Cache<T> primary) {
        if (primaryKind == null) {
            primaryKind = Kind.of(primary.type()).name();
            conditions = new ConditionPoller(
                    name,
                    primary.type(),
                    new PrimaryResources(primary, sharedRuntime.selectedNamespaces()),
                    sharedRuntime.telemetry(),
                    sharedRuntime.clock(),
                    this::isLeading);
            onStop(conditions);
        }
        return watch(primary, Key::of);
    }

    @Override
    public <T extends HasMetadata> Cache<T> watchAll(Cache<T> cache, Function<T, Collection<Key>> keys) {
        requireRegistrationOpen();
        SelectedNamespaces selected = sharedRuntime.selectedNamespaces();
        cache.onChange(change -> affectedKeys(change, keys).stream()
                .filter(key -> selected.contains(key.namespace()))
                .forEach(this::enqueue));
        runWhenStarted(() -> enqueueExisting(cache, keys, key -> selected.contains(key.namespace())));
        selected.onChange(namespace -> {
            if (started && selected.contains(namespace)) {
                enqueueExisting(cache, keys, key -> namespace.equals(key.namespace()));
            }
        });
        return cache;
    }

    private <T extends HasMetadata> void enqueueExisting(
            Cache<T> cache, Function<T, Collection<Key>> keys, Predicate<Key> filter) {
        cache.all().stream()
                .flatMap(object -> IsolatedCallbacks.computeKeys(keys, object).stream())
                .filter(filter)
                .distinct()
                .forEach(loop::enqueue);
    }

    private void requireRegistrationOpen() {
        if (registrationClosed) {
            throw new IllegalStateException(name + " must register its caches and watches in Controller.start");
        }
    }

    @Override
    public void enqueue(Key key) {
        runWhenStarted(() -> loop.enqueue(key));
    }

    private void runWhenStarted(Runnable action) {
        synchronized (startupActions) {
            if (!started) {
                startupActions.add(action);
                return;
            }
        }
        action.run();
    }

    @Override
    public void onStop(AutoCloseable resource) {
        closeOnStop.add(resource);
    }

    @Override
    public void close() {
        closed = true;
        loop.close();
        for (AutoCloseable resource : closeOnStop) {
            try {
                resource.close();
            } catch (Exception e) {
                LOG.warn("{}: failed to close {}: {}", name, resource, e.getMessage());
            }
        }
    }

    private static <T extends HasMetadata> Collection<Key> affectedKeys(
            ObjectChange<T> change, Function<T, Collection<Key>> keys) {
        T before = change.before();
        T after = change.after();
        Set<Key> all = new LinkedHashSet<>();
        if (before != null) {
            all.addAll(IsolatedCallbacks.computeKeys(keys, before));
        }
        if (after != null) {
            all.addAll(IsolatedCallbacks.computeKeys(keys, after));
        }
        return all;
    }

    private record PrimaryResources(Cache<?> cache, SelectedNamespaces selected) implements ConditionPoller.Resources {

        @Override
        public Stream<Key> keys() {
            return cache.all().stream().map(Key::of);
        }

        @Override
        public Optional<? extends HasMetadata> find(Key key) {
            return selected.contains(key.namespace()) && !cache.isForbidden(key.namespace())
                    ? cache.getOrPlaceholder(key)
                    : Optional.empty();
        }
    }

    private final class Handler implements ControllerLoop.Handler {

        @Override
        public @Nullable String kind() {
            return primaryKind;
        }

        @Override
        public boolean isSuspended(Key key) {
            return !started
                    || !sharedRuntime.selectedNamespaces().contains(key.namespace())
                    || (!sharedRuntime.namespaces().isEmpty()
                            && watchedCaches.stream().anyMatch(cache -> cache.isForbidden(key.namespace())));
        }

        @Override
        public void onReconciled(Key key, ReconcileOutcome outcome) {
            if (conditions != null) {
                conditions.onReconciled(key, outcome);
            }
        }

        @Override
        public ReconcileOutcome reconcile(Key key) throws Exception {
            OperatorClock clock = sharedRuntime.clock();
            Duration ahead = clock.ahead();
            Controller.Result result = reconciler.reconcile(key);
            // If a test has advanced the clock in the meantime, the controller may have measured from the earlier time.
            Instant end = clock.now().minus(clock.ahead().minus(ahead));
            loop.requeueAt(key, result.after().map(end::plus).orElse(null));
            loop.resetBackoff(key);
            return result.after().isPresent() ? ReconcileOutcome.REQUEUE_AFTER : ReconcileOutcome.SUCCESS;
        }
    }
}
