package io.davit.operator.runtime.monitoring;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.metrics.ReconcileOutcome;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Feeds the {@link ResourceMeters} of a controller that writes its conditions itself, and may do so at any time. It reads
 * them from the cache periodically, which adds nothing to a reconciliation.
 *
 * <p>An object of a built-in kind counts only while its reconciliation fails, because its status is another
 * controller's.
 */
public final class ConditionPoller implements AutoCloseable {

    /** The cached objects that the controller reconciles. */
    public interface Resources {

        Stream<Key> keys();

        /** Returns empty if the object does not exist, or if the controller does not serve its namespace. */
        Optional<? extends HasMetadata> find(Key key);
    }

    private record Version(@Nullable String resourceVersion, ReconcileOutcome outcome) {}

    private final boolean customKind;
    private final Resources resources;
    private final BooleanSupplier active;
    private final ResourceMeters meters;
    private final PeriodicRefresh refresh;
    private final Map<Key, ReconcileOutcome> failures = new ConcurrentHashMap<>();
    private final Map<Key, Version> recorded = new HashMap<>();

    /** @param active whether this replica reconciles */
    public ConditionPoller(
            String controller,
            Class<? extends HasMetadata> kind,
            Resources resources,
            Telemetry telemetry,
            OperatorClock clock,
            BooleanSupplier active) {
        this.customKind = CustomResource.class.isAssignableFrom(kind);
        this.resources = resources;
        this.active = active;
        this.meters = new ResourceMeters(controller, HasMetadata.getKind(kind), telemetry, clock, active);
        this.refresh = new PeriodicRefresh(clock, this::poll);
    }

    public void onReconciled(Key key, ReconcileOutcome outcome) {
        if (outcome.isError()) {
            failures.put(key, outcome);
        } else {
            failures.remove(key);
        }
        if (customKind || outcome.isError()) {
            refresh.request();
        }
    }

    @Override
    public void close() {
        refresh.close();
        meters.close();
    }

    private synchronized boolean poll() {
        Set<Key> gone = new HashSet<>(recorded.keySet());
        if (active.getAsBoolean()) {
            List<Key> keys = (customKind ? resources.keys() : failures.keySet().stream()).toList();
            for (Key key : keys) {
                resources.find(key).ifPresent(resource -> {
                    gone.remove(key);
                    record(key, resource);
                });
            }
        }
        for (Key key : gone) {
            recorded.remove(key);
            meters.forget(key);
        }
        failures.keySet().removeIf(key -> resources.find(key).isEmpty());
        return customKind || !failures.isEmpty();
    }

    private void record(Key key, HasMetadata resource) {
        Version version = new Version(
                resource.getMetadata().getResourceVersion(), failures.getOrDefault(key, ReconcileOutcome.SUCCESS));
        if (!version.equals(recorded.put(key, version))) {
            meters.record(key, ResourceHealth.ofConditions(resource, version.outcome()));
        }
    }
}
