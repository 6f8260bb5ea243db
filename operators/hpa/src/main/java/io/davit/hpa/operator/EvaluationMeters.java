package io.davit.hpa.operator;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.autoscaling.Autoscaler.TriggerStatus;
import io.davit.hpa.autoscaler.AutoscalerSpecs;
import io.davit.hpa.autoscaler.AutoscalerState;
import io.davit.hpa.autoscaler.AutoscalerStatuses;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Condition;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The metrics of one Autoscaler and its triggers. A gauge is NaN while its value is unknown. */
final class EvaluationMeters implements AutoCloseable {

    private final MeterRegistry registry;
    private final Tags tags;
    private final InstantSource clock;
    private final List<Gauge> registeredGauges = new ArrayList<>();
    private List<String> triggerNames = List.of();
    private volatile Autoscaler.Status status = AutoscalerStatuses.NONE;
    private volatile @Nullable Integer maxReplicas;
    private volatile boolean isReady;
    private volatile boolean isFallback;
    private volatile BooleanSupplier isUnserved = () -> false;

    EvaluationMeters(MeterRegistry registry, Tags clusterTags, Key key, InstantSource clock) {
        this.clock = clock;
        this.registry = registry;
        this.tags = clusterTags.and("namespace", String.valueOf(key.namespace()), "autoscaler", key.name());
    }

    void record(Autoscaler autoscaler, Evaluation evaluation, Duration duration) {
        Timer.builder("davit.autoscaler.evaluation.duration")
                .description("Duration of an Autoscaler evaluation, by the reason of its error")
                .tag(
                        "error",
                        evaluation
                                .findFailedCondition()
                                .map(Condition::getReason)
                                .orElse("none"))
                .register(registry)
                .record(duration);
        status = evaluation.status();
        maxReplicas = evaluation.hasUnusableSpec() ? null : autoscaler.getSpec().maxReplicas();
        isReady = evaluation.findFailedCondition().isEmpty();
        isFallback = evaluation.hasCondition(Evaluation.FALLBACK_CONDITION, true);
        isUnserved = unservedCheck(autoscaler, evaluation);
        List<String> names = triggerStatuses().map(TriggerStatus::name).toList();
        if (registeredGauges.isEmpty() || !names.equals(triggerNames)) {
            close();
            triggerNames = names;
            registerGauges();
        }
    }

    /** That a workload without pods is idle holds only until the next evaluation is overdue. */
    private BooleanSupplier unservedCheck(Autoscaler autoscaler, Evaluation evaluation) {
        if (evaluation.hasCondition(Evaluation.WORKLOAD_AVAILABLE_CONDITION, false)) {
            return () -> true;
        }
        if (evaluation.hasCondition(Evaluation.WORKLOAD_AVAILABLE_CONDITION, true)
                || evaluation.status().inactiveSince() == null) {
            return () -> false; // served or paused
        }
        Duration interval = AutoscalerSpecs.pollingInterval(autoscaler.getSpec());
        Instant evaluatedAt = clock.instant();
        return () -> AutoscalerState.isOverdue(interval, evaluatedAt, clock.instant());
    }

    private void registerGauges() {
        registerGauge(
                "davit.autoscaler.unserved",
                "Whether work may be waiting while an Autoscaler's workload has no ready pod",
                tags,
                () -> isUnserved.getAsBoolean() ? 1 : 0);
        registerGauge(
                "davit.autoscaler.current.replicas",
                "Replicas of an Autoscaler's workload",
                tags,
                () -> orNaN(status.currentReplicas()));
        registerGauge(
                "davit.autoscaler.desired.replicas",
                "Replicas that an Autoscaler has chosen or recommends",
                tags,
                () -> orNaN(status.desiredReplicas()));
        registerGauge(
                "davit.autoscaler.max.replicas", "The maxReplicas of an Autoscaler", tags, () -> orNaN(maxReplicas));
        registerGauge(
                "davit.autoscaler.ready",
                "Whether an Autoscaler can read its metrics and scale its workload",
                tags,
                () -> isReady ? 1 : 0);
        registerGauge(
                "davit.autoscaler.fallback",
                "Whether the fallback of an Autoscaler applies",
                tags,
                () -> isFallback ? 1 : 0);
        for (String name : triggerNames) {
            Tags ofTrigger = tags.and("trigger", name);
            registerGauge(
                    "davit.autoscaler.trigger.value",
                    "Last value of a trigger; NaN if it is unavailable",
                    ofTrigger,
                    () -> triggerStatus(name)
                            .map(TriggerStatus::value)
                            .map(Double::valueOf)
                            .orElse(Double.NaN));
            registerGauge(
                    "davit.autoscaler.trigger.up",
                    "Whether the last value of a trigger was available and complete",
                    ofTrigger,
                    () -> triggerStatus(name).map(TriggerStatus::message).isEmpty() ? 1 : 0);
        }
    }

    private void registerGauge(String name, String description, Tags labels, Supplier<Number> value) {
        Gauge gauge =
                Gauge.builder(name, value).description(description).tags(labels).register(registry);
        registeredGauges.add(gauge);
    }

    private Stream<TriggerStatus> triggerStatuses() {
        return Stream.ofNullable(status.triggers()).flatMap(List::stream);
    }

    private Optional<TriggerStatus> triggerStatus(String name) {
        return triggerStatuses().filter(each -> each.name().equals(name)).findFirst();
    }

    private static double orNaN(@Nullable Integer value) {
        return value == null ? Double.NaN : value;
    }

    @Override
    public void close() {
        registeredGauges.forEach(registry::remove);
        registeredGauges.clear();
    }
}
