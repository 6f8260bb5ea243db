package io.davit.hpa;

import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerCondition;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/** The metrics of the HPA controller, named as in kube-controller-manager. */
final class AutoscalerMeters implements AutoCloseable {

    private static final String METRIC_PREFIX = "horizontal.pod.autoscaler.controller.";

    /** From 1 ms to 16 s. */
    private static final Duration[] DURATION_BUCKETS = LongStream.iterate(1, millis -> millis * 2)
            .limit(15)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private static final Set<String> SPEC_ERROR_REASONS =
            Set.of("InvalidSelector", "AmbiguousSelector", "InvalidMetricSourceType");

    private final MeterRegistry registry;
    private final Tags tags;
    private final Gauge hpaCountGauge;
    private final Map<Key, DesiredReplicasGauge> desiredReplicasGauges = new ConcurrentHashMap<>();

    /**
     * @param replicas the value of the gauge
     */
    private record DesiredReplicasGauge(Gauge gauge, AtomicInteger replicas) {}

    AutoscalerMeters(MeterRegistry registry, Tags tags) {
        this.registry = registry;
        this.tags = tags;
        this.hpaCountGauge = Gauge.builder(
                        METRIC_PREFIX + "num.horizontal.pod.autoscalers", desiredReplicasGauges, Map::size)
                .description("HorizontalPodAutoscalers managed by this operator")
                .tags(tags)
                .register(registry);
    }

    /**
     * @param status the status that was written
     */
    void recordReconcile(Key key, HorizontalPodAutoscalerStatus status, Duration duration) {
        desiredReplicasGauges
                .computeIfAbsent(key, this::registerGauge)
                .replicas()
                .set(Objects.requireNonNullElse(status.getDesiredReplicas(), 0));
        String error = errorTag(status);
        Tags result = tags.and("action", error.equals("none") ? actionTag(status) : "none", "error", error);
        Counter.builder(METRIC_PREFIX + "reconciliations")
                .description("HorizontalPodAutoscaler reconciliations, by action and error")
                .tags(result)
                .register(registry)
                .increment();
        Timer.builder(METRIC_PREFIX + "reconciliation.duration")
                .description("Duration of a HorizontalPodAutoscaler reconciliation")
                .tags(result)
                .serviceLevelObjectives(DURATION_BUCKETS)
                .register(registry)
                .record(duration);
    }

    private DesiredReplicasGauge registerGauge(Key key) {
        AtomicInteger replicas = new AtomicInteger();
        return new DesiredReplicasGauge(
                Gauge.builder(METRIC_PREFIX + "desired.replicas", replicas, AtomicInteger::get)
                        .description("Desired replicas of a HorizontalPodAutoscaler")
                        .tags(tags.and(
                                "namespace", Objects.requireNonNullElse(key.namespace(), ""), "hpa_name", key.name()))
                        .register(registry),
                replicas);
    }

    void remove(Key key) {
        DesiredReplicasGauge removed = desiredReplicasGauges.remove(key);
        if (removed != null) {
            registry.remove(removed.gauge());
        }
    }

    private static String actionTag(HorizontalPodAutoscalerStatus status) {
        int before = Objects.requireNonNullElse(status.getCurrentReplicas(), 0);
        int after = Objects.requireNonNullElse(status.getDesiredReplicas(), before);
        return after > before ? "scale_up" : after < before ? "scale_down" : "none";
    }

    private static String errorTag(HorizontalPodAutoscalerStatus status) {
        return status.getConditions().stream()
                .filter(each -> !each.getType().equals("ScalingLimited") && "False".equals(each.getStatus()))
                .map(HorizontalPodAutoscalerCondition::getReason)
                .filter(reason -> !reason.equals("ScalingDisabled"))
                .findFirst()
                .map(reason -> SPEC_ERROR_REASONS.contains(reason) ? "spec" : "internal")
                .orElse("none");
    }

    @Override
    public void close() {
        registry.remove(hpaCountGauge);
        desiredReplicasGauges.keySet().forEach(this::remove);
    }
}
