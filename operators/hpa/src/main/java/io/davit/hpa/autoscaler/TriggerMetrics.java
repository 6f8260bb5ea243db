package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler.TriggerStatus;
import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.decision.Sample;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Provides the values of triggers as external metrics, and all other metrics from the metrics APIs.
 *
 * @param triggers the values as they are reported in the status
 */
public record TriggerMetrics(List<TriggerStatus> triggers, Metrics delegate, Instant now) implements Metrics {

    @Override
    public Map<String, Sample> resourceMetric(
            String namespace, LabelSelector pods, String resource, @Nullable String container) throws MissingException {
        return delegate.resourceMetric(namespace, pods, resource, container);
    }

    @Override
    public Map<String, Sample> podsMetric(String namespace, LabelSelector pods, MetricIdentifier metric)
            throws MissingException {
        return delegate.podsMetric(namespace, pods, metric);
    }

    @Override
    public Sample objectMetric(String namespace, CrossVersionObjectReference object, MetricIdentifier metric)
            throws MissingException {
        return delegate.objectMetric(namespace, object, metric);
    }

    @Override
    public List<Sample> externalMetric(String namespace, MetricIdentifier metric) throws MissingException {
        for (TriggerStatus trigger : triggers) {
            if (trigger.name().equals(metric.getName())) {
                if (trigger.value() == null) {
                    throw new MissingException(String.valueOf(trigger.message()));
                }
                return List.of(new Sample(
                        Sample.toMilli(new Quantity(trigger.value())),
                        now,
                        Duration.ZERO,
                        trigger.message(),
                        new BigDecimal(trigger.value()),
                        trigger.maxReplicas()));
            }
        }
        return delegate.externalMetric(namespace, metric);
    }

    @Override
    public Optional<String> activeReason() {
        return triggers.stream()
                .flatMap(each -> Stream.ofNullable(each.activeReason()))
                .findFirst();
    }
}
