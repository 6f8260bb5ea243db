package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.Stalled;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.metrics.Gauges;
import io.davit.operator.runtime.metrics.Telemetry;
import io.micrometer.core.instrument.Tags;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The connections of one operator to its targets. Neither its start nor its health depends on them. */
public final class TargetConnections implements AutoCloseable {

    private final Map<String, TargetConnection> connectionsByName = new TreeMap<>();
    private final String operatorName;
    private @Nullable Gauges registered;

    public TargetConnections(List<Target> targets, TargetRuntime runtime) {
        this.operatorName = runtime.plan().name();
        if (runtime.plan().hasTargets()) {
            targets.forEach(
                    target -> connectionsByName.put(target.location().name(), new TargetConnection(target, runtime)));
        }
    }

    /** @param subscriber registers listeners before the caches of a target start, which happens after each outage */
    public void start(Consumer<ClusterObjects> subscriber, BiConsumer<Key, String> enqueue) {
        all().forEach(connection -> connection.start(subscriber, enqueue));
    }

    public void registerMeters(Telemetry telemetry) {
        Gauges gauges = new Gauges(telemetry);
        for (TargetConnection connection : all()) {
            Tags tags = Tags.of("controller", operatorName, "target", connection.name());
            gauges.register(
                    "davit.operator.target.available",
                    "Whether the operator's caches of a target are current",
                    tags,
                    connection,
                    each -> each.availability() instanceof Availability.Available ? 1 : 0);
            gauges.register(
                    "davit.operator.target.unknown.objects",
                    "The number of objects in a target whose resource is unknown",
                    tags,
                    connection.unknownObjects(),
                    UnknownObjects::count);
        }
        registered = gauges;
    }

    Collection<TargetConnection> all() {
        return connectionsByName.values();
    }

    Optional<TargetConnection> find(String name) {
        return Optional.ofNullable(connectionsByName.get(name));
    }

    /** @throws Stalled if there is no such target */
    TargetConnection require(String name) {
        return find(name)
                .orElseThrow(() -> new Stalled(
                        "UnknownTarget",
                        "there is no target named '%s'; %s"
                                .formatted(
                                        name,
                                        connectionsByName.isEmpty()
                                                ? "an administrator adds it under davit.operator.targets"
                                                : "the targets are " + String.join(", ", connectionsByName.keySet()))));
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

    public void forget(Key resource) {
        all().forEach(connection -> connection.forget(resource));
    }

    /** Returns whether each target has failed, or its watches have reported all of the operator's writes. */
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
        all().forEach(TargetConnection::close);
        if (registered != null) {
            registered.close();
        }
    }
}
