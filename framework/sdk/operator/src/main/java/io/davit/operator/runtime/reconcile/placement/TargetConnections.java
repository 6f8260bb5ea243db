package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.Stalled;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.reconcile.component.Component;
import io.davit.operator.runtime.schedule.Platform;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of one operator to its targets, which can be added, changed and removed while it runs. Neither its start
 * nor its health depends on them.
 */
public final class TargetConnections implements Component {

    private static final Logger LOG = LoggerFactory.getLogger(TargetConnections.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final Map<String, TargetConnection> connectionsByName = new ConcurrentSkipListMap<>();
    private final Supplier<List<Target>> targets;
    private final TargetRuntime runtime;

    /** The resources that have named a target which does not exist. */
    private final Set<Key> waitingResources = ConcurrentHashMap.newKeySet();

    private final CompletableFuture<Void> closeSignal = new CompletableFuture<>();
    private volatile @Nullable Telemetry telemetry;

    public TargetConnections(Supplier<List<Target>> targets, TargetRuntime runtime) {
        this.targets = targets;
        this.runtime = runtime;
        if (runtime.plan().hasTargets()) {
            targets.get().forEach(this::add);
        }
    }

    /** Gives each target its gauges while it exists. Must be called before {@link #start}. */
    public void registerMeters(Telemetry meters) {
        telemetry = meters;
        all().forEach(connection -> connection.registerMeters(meters));
    }

    /** @param subscriber registers listeners before the caches of a target start, which happens after each outage */
    public void start(Consumer<ClusterObjects> subscriber, BiConsumer<Key, String> enqueue) {
        if (!runtime.plan().hasTargets()) {
            return;
        }
        all().forEach(connection -> connection.start(subscriber, enqueue));
        Platform platform = runtime.home().platform();
        platform.start("targets of " + runtime.plan().name(), () -> {
            try {
                while (!platform.await(closeSignal, POLL_INTERVAL)) {
                    refresh(subscriber, enqueue);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                all().forEach(TargetConnection::close); // one may have been added during the close
            }
        });
    }

    private void refresh(Consumer<ClusterObjects> subscriber, BiConsumer<Key, String> enqueue) {
        List<Target> current;
        try {
            current = targets.get();
        } catch (RuntimeException e) {
            LOG.warn(
                    "{} keeps its targets, because they cannot be read: {}",
                    runtime.plan().name(),
                    Causes.describe(e));
            return;
        }
        Set<String> removed = new TreeSet<>(connectionsByName.keySet());
        for (Target target : current) {
            String name = target.location().name();
            removed.remove(name);
            if (connectionsByName.get(name) instanceof TargetConnection known) {
                known.update(target);
            } else {
                add(target).start(subscriber, enqueue);
                for (Key resource : waitingResources) {
                    waitingResources.remove(resource);
                    enqueue.accept(resource, "the target " + name + " was added");
                }
            }
        }
        for (String name : removed) {
            LOG.info(
                    "{} no longer has the target {}, whose objects are left as they are",
                    runtime.plan().name(),
                    name);
            try (TargetConnection connection = Objects.requireNonNull(connectionsByName.remove(name))) {
                connection.enqueueUsers("the target " + name + " was removed");
            }
        }
    }

    private TargetConnection add(Target target) {
        TargetConnection connection = new TargetConnection(target, runtime);
        if (telemetry instanceof Telemetry meters) {
            connection.registerMeters(meters);
        }
        connectionsByName.put(connection.name(), connection);
        return connection;
    }

    Collection<TargetConnection> all() {
        return connectionsByName.values();
    }

    Optional<TargetConnection> find(String name) {
        return Optional.ofNullable(connectionsByName.get(name));
    }

    /** @throws Stalled if there is no such target. The resource is enqueued when one is added. */
    TargetConnection require(String name, Key resource) {
        return find(name)
                .or(() -> {
                    waitingResources.add(resource);
                    return find(name); // it may have been added meanwhile
                })
                .orElseThrow(() -> unknownTarget(name, resource));
    }

    /** The targets that the resource may not use can be those of other tenants, so the message omits them. */
    private Stalled unknownTarget(String name, Key resource) {
        List<String> usable = all().stream()
                .filter(connection -> connection.hasNamespaceFor(resource))
                .map(TargetConnection::name)
                .toList();
        return new Stalled(
                "UnknownTarget",
                "there is no target named '%s'; %s"
                        .formatted(
                                name,
                                usable.isEmpty()
                                        ? "an administrator adds it under davit.operator.targets"
                                        : "the targets are " + String.join(", ", usable)));
    }

    /** Reports the objects that name a resource which does not exist. */
    public void reportLeftovers(Key resource) {
        for (TargetConnection connection : all()) {
            connection
                    .session()
                    .ifPresent(session -> connection
                            .unknownObjects()
                            .update(
                                    resource,
                                    session.metadata(),
                                    session.objects().pruner().dependentsOf(resource)));
        }
    }

    @Override
    public void forget(Key resource) {
        waitingResources.remove(resource);
        all().forEach(connection -> connection.forget(resource));
    }

    /** Returns whether each target has failed, or its watches have reported all of the operator's writes. */
    @Override
    public boolean isIdle() {
        return all().stream().allMatch(TargetConnection::isIdle);
    }

    /** Returns whether the caches of the available targets hold what they list now. It is meant for tests. */
    public boolean cachesMatchServers() {
        return all().stream()
                .allMatch(each -> !(each.availability() instanceof Availability.Available(TargetSession session))
                        || session.cachesMatchServer());
    }

    @Override
    public void close() {
        closeSignal.complete(null);
        all().forEach(TargetConnection::close);
    }
}
