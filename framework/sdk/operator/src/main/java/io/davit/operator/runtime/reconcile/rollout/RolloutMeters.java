package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.metrics.Gauges;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The gauges of an operator's paced rollouts. */
final class RolloutMeters implements AutoCloseable {

    private static final int MAX_SERIES = 20;

    private final Gauges gauges;
    private final MultiGauge failures;
    private final BooleanSupplier leading;
    private volatile List<Participant> participants = List.of();
    private volatile boolean halted;

    /** @param leading whether this replica reconciles, because what a former leader knows is out of date */
    RolloutMeters(String operatorName, String kind, Telemetry telemetry, BooleanSupplier leading) {
        Tags controller = Tags.of("controller", operatorName);
        this.leading = leading;
        this.gauges = new Gauges(telemetry);
        this.failures = MultiGauge.builder("davit.operator.rollout.halted.by")
                .description("1 for a resource that has halted a paced rollout, for up to 20")
                .tags(telemetry.tags().and(controller).and("kind", kind))
                .register(telemetry.meters());
        Map<String, Set<Phase>> phasesByState = Map.of(
                "pending",
                Set.of(Phase.PENDING, Phase.STARTING),
                "updating",
                Set.of(Phase.UPDATING),
                "failed",
                Set.of(Phase.FAILED));
        phasesByState.forEach((state, phases) -> gauges.register(
                "davit.operator.rollout.resources",
                "The number of resources in a paced rollout, by state (pending, updating or failed)",
                controller.and("state", state),
                this,
                self -> leading.getAsBoolean()
                        ? self.participants.stream()
                                .filter(each -> phases.contains(each.phase()))
                                .map(Participant::key)
                                .distinct()
                                .count()
                        : 0));
        gauges.register(
                "davit.operator.rollout.halted",
                "Whether a paced rollout has halted, because a resource is not ready after its update",
                controller,
                this,
                self -> leading.getAsBoolean() && self.halted ? 1 : 0);
    }

    /** The release comes first, and each namespace has one series, so that no tenant hides the others. */
    void publish(List<Participant> local, Map<String, Key> failuresByCause) {
        participants = local;
        halted = !failuresByCause.isEmpty();
        Map<String, String> namesByNamespace = new LinkedHashMap<>();
        Stream.concat(Stream.ofNullable(failuresByCause.get(RolloutState.RELEASE)), failuresByCause.values().stream())
                .forEach(key -> namesByNamespace.putIfAbsent(Objects.toString(key.namespace(), ""), key.name()));
        failures.register(namesByNamespace.entrySet().stream()
                .limit(MAX_SERIES)
                .<MultiGauge.Row<?>>map(each -> MultiGauge.Row.of(
                        Tags.of("resource_namespace", each.getKey(), "resource_name", each.getValue()),
                        () -> leading.getAsBoolean() ? 1 : 0))
                .toList());
    }

    @Override
    public void close() {
        gauges.close();
        failures.register(List.of());
    }
}
