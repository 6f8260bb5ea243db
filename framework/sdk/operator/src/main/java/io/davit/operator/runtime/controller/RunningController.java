package io.davit.operator.runtime.controller;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.IsolatedCallbacks;
import io.davit.operator.runtime.informer.ObjectChange;
import io.davit.operator.runtime.informer.WatchScope;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.reconcile.SharedRuntime;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link Controller} in one cluster. */
public final class RunningController implements Cluster, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunningController.class);

    private final String name;
    private final KubernetesClient client;
    private final KubernetesClient common;
    private final SharedRuntime shared;
    private final List<InformerCache<?>> watched = new ArrayList<>();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<Runnable> initial = new CopyOnWriteArrayList<>();
    private final List<Supplier<Optional<String>>> startupChecks = new ArrayList<>();
    private final ControllerLoop loop;
    private final Controller.Reconcile reconcile;
    private volatile boolean started;

    /**
     * Lets the controller register its watches, without starting them.
     *
     * @param client the controller's own client
     * @param common the client that all controllers share
     */
    public RunningController(
            Controller controller, KubernetesClient client, KubernetesClient common, SharedRuntime shared) {
        this.name = controller.name();
        this.client = client;
        this.common = common;
        this.shared = shared.through(client);
        this.loop = new ControllerLoop(
                name, this::reconcile, shared.turns(), shared.backoff().get(), shared.clock(), shared.telemetry());
        this.reconcile = controller.start(this);
    }

    public String name() {
        return name;
    }

    /** Starts the watches and enqueues the keys of all existing objects. */
    public void start(Duration timeout) {
        shared.watches().start(watched, timeout);
        started = true;
        initial.forEach(Runnable::run);
    }

    public boolean isQuiet() {
        return loop.isQuiet();
    }

    public boolean isHealthy() {
        return watched.stream().allMatch(InformerCache::isHealthy);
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
        return shared.asLeader().isLeading();
    }

    @Override
    public KubernetesClient client() {
        return client;
    }

    @Override
    public KubernetesClient commonClient() {
        return common;
    }

    @Override
    public ApiClient api() {
        return shared.api();
    }

    @Override
    public EventRecorder events() {
        return shared.events();
    }

    @Override
    public Telemetry telemetry() {
        return shared.telemetry();
    }

    @Override
    public Instant now() {
        return shared.clock().now();
    }

    @Override
    public <T extends HasMetadata> InformerCache<T> watch(Class<T> kind, Function<T, @Nullable Key> key) {
        return watchAll(kind, one(key));
    }

    private static <T> Function<T, Collection<Key>> one(Function<T, @Nullable Key> key) {
        return object -> {
            Key concerned = key.apply(object);
            return concerned == null ? List.of() : List.of(concerned);
        };
    }

    @Override
    public <T extends HasMetadata> InformerCache<T> watchAll(Class<T> kind, Function<T, Collection<Key>> keys) {
        return watch(WatchScope.all(Kind.of(kind), shared.namespaces()), keys);
    }

    @Override
    public <T extends HasMetadata> InformerCache<T> indexed(
            Class<T> kind, String index, Function<T, List<String>> keys) {
        InformerCache<T> objects = shared.watches().of(WatchScope.all(Kind.of(kind), shared.namespaces()), index, keys);
        objects.rejectUnreadable();
        objects.keepDecoded();
        watched.add(objects);
        return objects;
    }

    @Override
    public <T extends HasMetadata> InformerCache<T> watchSelected(
            Class<T> kind, String fields, Function<T, @Nullable Key> key) {
        return watch(new WatchScope<>(Kind.of(kind), "", fields, shared.namespaces(), ""), one(key));
    }

    private <T extends HasMetadata> InformerCache<T> watch(WatchScope<T> scope, Function<T, Collection<Key>> keys) {
        InformerCache<T> objects = shared.watches().of(scope);
        objects.onChange(change -> concerned(change, keys).forEach(this::wake));
        objects.rejectUnreadable();
        objects.keepDecoded();
        watched.add(objects);
        initial.add(() -> objects.all().stream()
                .flatMap(object -> IsolatedCallbacks.keys(keys, object).stream())
                .distinct()
                .forEach(this::wake));
        return objects;
    }

    @Override
    public void wake(Key key) {
        if (started) {
            loop.wake(key);
        } else {
            initial.add(() -> loop.wake(key));
        }
    }

    private Controller.Next reconcile(Key key) throws Exception {
        return reconcile.reconcile(key);
    }

    @Override
    public void onStop(AutoCloseable resource) {
        resources.add(resource);
    }

    @Override
    public void close() {
        loop.close();
        for (AutoCloseable resource : resources) {
            try {
                resource.close();
            } catch (Exception e) {
                LOG.warn("{}: failed to close {}: {}", name, resource, e.getMessage());
            }
        }
    }

    private static <T extends HasMetadata> Collection<Key> concerned(
            ObjectChange<T> change, Function<T, Collection<Key>> keys) {
        T before = change.before();
        T after = change.after();
        Set<Key> all = new LinkedHashSet<>();
        if (before != null) {
            all.addAll(IsolatedCallbacks.keys(keys, before));
        }
        if (after != null) {
            all.addAll(IsolatedCallbacks.keys(keys, after));
        }
        return all;
    }
}
