package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.autoscaling.Autoscaler.Metric;
import io.davit.crds.autoscaling.Trigger;
import io.davit.hpa.PauseHandler;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ExternalMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates the spec of an Autoscaler into the terms of a HorizontalPodAutoscaler. */
public final class AutoscalerSpecs {

    private static final Duration DEFAULT_POLLING_INTERVAL = Duration.ofSeconds(15);

    private AutoscalerSpecs() {}

    /**
     * A metric or a trigger.
     *
     * @param activationThreshold the activation threshold
     */
    record MetricInput(MetricSpec spec, BigDecimal activationThreshold) {

        boolean isPerPod() {
            return spec.getObject() == null && spec.getExternal() == null;
        }
    }

    /** Returns the metrics, followed by the triggers as external metrics. */
    static List<MetricInput> metricInputs(Autoscaler.Spec spec) {
        return Stream.concat(
                        orEmpty(spec.metrics()).stream()
                                .map(each -> new MetricInput(
                                        toMetricSpec(each), thresholdOrZero(each.activationThreshold()))),
                        triggers(spec).stream()
                                .map(each -> new MetricInput(
                                        toMetricSpec(each), thresholdOrZero(each.activationThreshold()))))
                .toList();
    }

    private static BigDecimal thresholdOrZero(@Nullable Quantity threshold) {
        return threshold == null ? BigDecimal.ZERO : threshold.getNumericalAmount();
    }

    static MetricSpec toMetricSpec(Metric metric) {
        return new MetricSpec(
                metric.containerResource(),
                metric.external(),
                metric.object(),
                metric.pods(),
                metric.resource(),
                metric.type().name());
    }

    static MetricSpec toMetricSpec(Trigger trigger) {
        Trigger.Target target = trigger.target();
        MetricSpec metric = new MetricSpec();
        metric.setType("External");
        metric.setExternal(new ExternalMetricSource(
                new MetricIdentifier(trigger.name(), null),
                new MetricTarget(
                        null,
                        target.averageValue(),
                        target.value() == null ? "AverageValue" : "Value",
                        target.value())));
        return metric;
    }

    public static List<Trigger> triggers(Autoscaler.Spec spec) {
        return orEmpty(spec.triggers());
    }

    static <T> List<T> orEmpty(@Nullable List<T> list) {
        return Objects.requireNonNullElse(list, List.of());
    }

    /** Returns the spec of an HPA with the same bounds, metrics and behavior. */
    public static HorizontalPodAutoscalerSpec asHpa(Autoscaler.Spec spec) {
        return asHpa(spec, metricInputs(spec), spec.minReplicas());
    }

    /** The behavior is never null, because only then is a scale-up independent of earlier recommendations. */
    static HorizontalPodAutoscalerSpec asHpa(Autoscaler.Spec spec, List<MetricInput> inputs, int minReplicas) {
        Autoscaler.ScaleTargetRef target = spec.scaleTargetRef();
        return new HorizontalPodAutoscalerSpec(
                Objects.requireNonNullElseGet(spec.behavior(), HorizontalPodAutoscalerBehavior::new),
                spec.maxReplicas(),
                inputs.stream().map(MetricInput::spec).toList(),
                minReplicas,
                new CrossVersionObjectReference(target.apiVersion(), target.kind(), target.name()));
    }

    /** Returns whether the Autoscaler is paused by its spec or by the annotation that also pauses an HPA. */
    public static boolean isPaused(Autoscaler autoscaler) {
        return autoscaler.getSpec().paused() || PauseHandler.isPaused(autoscaler);
    }

    public static Duration pollingInterval(Autoscaler.Spec spec) {
        return Objects.requireNonNullElse(spec.pollingInterval(), DEFAULT_POLLING_INTERVAL);
    }

    /** Returns the open schedule that requires the most replicas. */
    public static Optional<Autoscaler.Schedule> activeSchedule(Autoscaler.Spec spec, Instant now) {
        return orEmpty(spec.schedules()).stream()
                .filter(schedule -> ScheduleWindow.of(schedule).isOpen(now))
                .max(Comparator.comparingInt(Autoscaler.Schedule::replicas));
    }

    /** Returns the time of the next evaluation: after the polling interval, or when a schedule opens or closes. */
    public static Instant nextEvaluationTime(Autoscaler.Spec spec, Instant last) {
        Instant due = last.plus(pollingInterval(spec));
        Optional<Autoscaler.Schedule> open = activeSchedule(spec, last);
        return Stream.iterate(
                        last.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60),
                        due::isAfter,
                        minute -> minute.plusSeconds(60))
                .filter(minute -> !activeSchedule(spec, minute).equals(open))
                .findFirst()
                .orElse(due);
    }
}
