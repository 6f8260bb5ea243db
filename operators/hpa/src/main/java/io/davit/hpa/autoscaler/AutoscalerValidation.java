package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.autoscaling.Autoscaler.Metric;
import io.davit.crds.autoscaling.Trigger;
import io.davit.hpa.decision.Sample;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.kafka.BrokerAddress;
import io.davit.hpa.recording.LoadSeries;
import io.davit.hpa.redis.RedisServer;
import io.davit.operator.client.ApiResource;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Validates what the CRD's schema cannot: the fields shared with HPAs, cron expressions, URLs and headers. */
public final class AutoscalerValidation {

    private static final int MAX_WINDOW_SECONDS = 3600;
    private static final int MAX_PERIOD_SECONDS = 1800;

    private final List<String> errors = new ArrayList<>();

    private AutoscalerValidation() {}

    /** Returns the errors, each with the path of its field. */
    public static List<String> validate(Autoscaler.Spec spec) {
        AutoscalerValidation validation = new AutoscalerValidation();
        validation.validateSpec(spec);
        return List.copyOf(validation.errors);
    }

    private void validateSpec(Autoscaler.Spec spec) {
        validateEach("spec.metrics", spec.metrics(), this::validateMetric);
        validateEach("spec.triggers", spec.triggers(), this::validateTrigger);
        validateEach(
                "spec.schedules",
                spec.schedules(),
                (path, schedule) -> validateParsable(path + ": ", () -> ScheduleWindow.of(schedule)));
        if (spec.behavior() != null) {
            validateScalingRules("spec.behavior.scaleUp", spec.behavior().getScaleUp());
            validateScalingRules("spec.behavior.scaleDown", spec.behavior().getScaleDown());
        }
        require(!spec.cooldownPeriod().isNegative(), "spec.cooldownPeriod: must not be negative");
        Duration interval = AutoscalerSpecs.pollingInterval(spec);
        require(
                interval.toSeconds() >= 1 && interval.compareTo(Duration.ofHours(1)) <= 0,
                "spec.pollingInterval: must be between 1s and 1h");
        if (spec.fallback() != null) {
            require(!spec.fallback().after().isNegative(), "spec.fallback.after: must not be negative");
        }
        if (errors.isEmpty()) {
            validateMetricInputs(spec);
        }
    }

    private void validateMetricInputs(Autoscaler.Spec spec) {
        List<AutoscalerSpecs.MetricInput> inputs = AutoscalerSpecs.metricInputs(spec);
        boolean hasSchedules = !AutoscalerSpecs.orEmpty(spec.schedules()).isEmpty();
        require(hasSchedules || !inputs.isEmpty(), "spec: specify metrics, triggers or schedules");
        require(
                spec.minReplicas() > 0
                        || hasSchedules
                        || !inputs.stream().allMatch(AutoscalerSpecs.MetricInput::isPerPod),
                "spec.minReplicas: 0 requires a trigger, a schedule, or an Object or External metric, because the metrics of pods cannot scale from zero");
        List<String> ids =
                inputs.stream().map(input -> LoadSeries.metricId(input.spec())).toList();
        AutoscalerSpecs.triggers(spec).stream()
                .map(Trigger::name)
                .distinct()
                .forEach(name -> require(
                        Collections.frequency(ids, "External/" + name) == 1,
                        "spec.triggers: another trigger or External metric is also named " + name));
    }

    private void validateMetric(String path, Metric metric) {
        boolean isComplete = switch (metric.type()) {
            case Resource -> metric.resource() != null && metric.resource().getName() != null;
            case ContainerResource ->
                metric.containerResource() != null
                        && metric.containerResource().getName() != null
                        && metric.containerResource().getContainer() != null;
            case Pods -> metric.pods() != null && hasName(metric.pods().getMetric());
            case Object ->
                metric.object() != null
                        && hasName(metric.object().getMetric())
                        && hasName(metric.object().getDescribedObject());
            case External ->
                metric.external() != null && hasName(metric.external().getMetric());
        };
        MetricSpec spec = AutoscalerSpecs.toMetricSpec(metric);
        if (!isComplete || LoadSeries.metricTarget(spec) == null) {
            errors.add("%s: a metric of type %s needs the field of that type, with its names and a target"
                    .formatted(path, metric.type()));
            return;
        }
        validateTarget(path, spec, metric.activationThreshold());
        require(
                metric.activationThreshold() == null || metric.object() != null || metric.external() != null,
                path + ".activationThreshold: only Object and External metrics can activate a workload");
    }

    private static boolean hasName(@Nullable MetricIdentifier metric) {
        return metric != null && ApiResource.isValidName(metric.getName());
    }

    /** These become part of a request path. */
    private static boolean hasName(@Nullable CrossVersionObjectReference object) {
        return object != null
                && object.getKind() != null
                && ApiResource.isValidName(object.getName())
                && (object.getApiVersion() == null
                        || object.getApiVersion().matches("([a-z0-9][-a-z0-9.]*/)?[a-z][a-z0-9]*"));
    }

    private void validateTarget(String path, MetricSpec metric, @Nullable Quantity threshold) {
        MetricTarget target = LoadSeries.metricTarget(metric);
        if (!hasBoundedExponent(target.getValue())
                || !hasBoundedExponent(target.getAverageValue())
                || !hasBoundedExponent(threshold)) {
            errors.add(path + ": the exponent of a quantity must be an integer between -99 and 99");
            return;
        }
        Map<String, Long> values = new HashMap<>();
        Optional.ofNullable(target.getAverageUtilization())
                .ifPresent(percent -> values.put("averageUtilization", percent.longValue()));
        Optional.ofNullable(target.getAverageValue())
                .ifPresent(value -> values.put("averageValue", Sample.toMilli(value)));
        Optional.ofNullable(target.getValue()).ifPresent(value -> values.put("value", Sample.toMilli(value)));
        List<String> allowed = switch (metric.getType()) {
            case "Pods" -> List.of("averageValue");
            case "Object", "External" -> List.of("averageValue", "value");
            default -> List.of("averageValue", "averageUtilization");
        };
        require(
                values.size() == 1
                        && allowed.containsAll(values.keySet())
                        && values.values().iterator().next() > 0,
                "%s: the target needs exactly one positive %s".formatted(path, String.join(" or ", allowed)));
    }

    private void validateTrigger(String path, Trigger trigger) {
        validateTarget(path, AutoscalerSpecs.toMetricSpec(trigger), trigger.activationThreshold());
        Trigger.Kafka kafka = trigger.kafka();
        if (kafka != null) {
            validateEach(
                    path + ".kafka.bootstrapServers",
                    kafka.bootstrapServers(),
                    (at, server) -> validateParsable(at + ": ", () -> BrokerAddress.parse(server)));
            validateEach(
                    path + ".kafka.topics",
                    kafka.topics(),
                    (at, topic) ->
                            require(topic.matches("[-A-Za-z0-9._]{1,249}"), at + ": must be the name of a topic"));
            require(kafka.sasl() == null || trigger.secretRef() != null, path + ".kafka.sasl: requires a secretRef");
        }
        String url = trigger.url();
        if (url != null && trigger.redis() != null) {
            validateParsable(path + ".url: ", () -> RedisServer.parseUrl(url));
        } else if (url != null) {
            validateParsable(path + ".url: ", () -> Endpoint.parseUrl(url));
        }
        if (trigger.headers() != null) {
            trigger.headers()
                    .forEach((name, value) ->
                            validateParsable(path + ".headers: ", () -> Endpoint.checkHeader(name, value)));
        }
        require(
                trigger.secretRef() == null
                        || ApiResource.isValidName(trigger.secretRef().getName()),
                path + ".secretRef.name: must be the name of a Secret");
    }

    private void validateScalingRules(String path, @Nullable HPAScalingRules rules) {
        if (rules == null) {
            return;
        }
        require(
                isBetween(Objects.requireNonNullElse(rules.getStabilizationWindowSeconds(), 0), 0, MAX_WINDOW_SECONDS),
                path + ".stabilizationWindowSeconds: must be between 0 and " + MAX_WINDOW_SECONDS);
        require(
                rules.getSelectPolicy() == null
                        || Set.of("Max", "Min", "Disabled").contains(rules.getSelectPolicy()),
                path + ".selectPolicy: must be Max, Min or Disabled");
        require(
                rules.getTolerance() == null
                        || (hasBoundedExponent(rules.getTolerance()) && Sample.toMilli(rules.getTolerance()) >= 0),
                path + ".tolerance: must be a non-negative number such as 0.05");
        validateEach(
                path + ".policies",
                rules.getPolicies(),
                (at, policy) -> require(
                        ("Pods".equals(policy.getType()) || "Percent".equals(policy.getType()))
                                && isBetween(policy.getValue(), 1, Integer.MAX_VALUE)
                                && isBetween(policy.getPeriodSeconds(), 1, MAX_PERIOD_SECONDS),
                        at + ": needs the type Pods or Percent, a positive value, and periodSeconds between 1 and "
                                + MAX_PERIOD_SECONDS));
    }

    /** The schema allows any exponent, but expanding a large one would exhaust the operator's CPU and memory. */
    private static boolean hasBoundedExponent(@Nullable Quantity quantity) {
        return quantity == null || !quantity.toString().matches(".*[eE][-+]?(\\d{3}|\\d*\\.).*");
    }

    private static boolean isBetween(@Nullable Integer value, int min, int max) {
        return value != null && value >= min && value <= max;
    }

    private static <T> void validateEach(String path, @Nullable List<T> items, BiConsumer<String, T> check) {
        for (int i = 0; items != null && i < items.size(); i++) {
            check.accept(path + "[" + i + "]", items.get(i));
        }
    }

    private void validateParsable(String prefix, Runnable parse) {
        try {
            parse.run();
        } catch (IllegalArgumentException e) {
            errors.add(prefix + e.getMessage());
        }
    }

    private void require(boolean condition, String error) {
        if (!condition) {
            errors.add(error);
        }
    }
}
