package io.davit.builtin.autoscaling;

import io.davit.builtin.limits.ResourceNames;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.List;
import java.util.Locale;

/** Validates the metrics of a HorizontalPodAutoscaler. */
final class MetricRules {

    private static final String[] METRIC_SOURCE_TYPES = {"ContainerResource", "External", "Object", "Pods", "Resource"};
    private static final List<String> METRIC_SOURCE_FIELDS =
            List.of("object", "external", "pods", "resource", "containerResource");

    private MetricRules() {}

    static void validateMetrics(Field spec, FieldValidator fieldValidator) {
        Field metrics = spec.get("metrics");
        metrics.items().forEach(metric -> validateMetric(metric, fieldValidator));
        Field min = spec.get("minReplicas");
        boolean hasObjectOrExternalMetric = metrics.items().stream()
                .anyMatch(metric -> metric.get("type").textEquals("Object")
                        || metric.get("type").textEquals("External"));
        if (min.isPresent() && min.longValue() == 0 && !hasObjectOrExternalMetric) {
            fieldValidator.forbidden(
                    metrics, "must specify at least one Object or External metric to support scaling to zero replicas");
        }
    }

    /** Validates the resource and container names of ContainerResource metrics, except those that a stored metric already has. */
    static void validateContainerNames(Field metrics, List<Field> stored, FieldValidator fieldValidator) {
        for (Field metric : metrics.items()) {
            Field resource = metric.get("containerResource", "name");
            if (isNewContainerResourceValue(resource, "name", stored)) {
                ResourceNames.validateContainerResourceName(resource.path(), resource.text(), fieldValidator);
            }
            Field container = metric.get("containerResource", "container");
            if (isNewContainerResourceValue(container, "container", stored)) {
                fieldValidator.validateString(container, Names::dns1123Label);
            }
        }
    }

    private static boolean isNewContainerResourceValue(Field value, String field, List<Field> stored) {
        return !value.isZeroValue()
                && stored.stream()
                        .noneMatch(metric -> value.semanticallyEquals(metric.get("containerResource", field)));
    }

    private static void validateMetric(Field metric, FieldValidator fieldValidator) {
        Field type = metric.get("type");
        if (type.isZeroValue()) {
            fieldValidator.required(type, "must specify a metric source type");
        }
        boolean supported = fieldValidator.validateOneOf(type, METRIC_SOURCE_TYPES);
        List<Field> existing = METRIC_SOURCE_FIELDS.stream()
                .map(metric::get)
                .filter(Field::isPresent)
                .toList();
        if (!existing.isEmpty()) {
            validateSource(existing.getFirst(), fieldValidator);
        }
        String expected = supported
                ? type.text().substring(0, 1).toLowerCase(Locale.ROOT)
                        + type.text().substring(1)
                : "";
        if (!supported) {
            fieldValidator.validateOneOf(type, METRIC_SOURCE_TYPES);
        } else if (metric.get(expected).isAbsent()) {
            fieldValidator.required(metric.get(expected), "must populate information for the given metric source");
        }
        if (existing.size() > 1) {
            existing.stream()
                    .filter(each -> !each.path().toString().endsWith("." + expected))
                    .forEach(each -> fieldValidator.forbidden(each, "must populate the given metric source only"));
        }
    }

    private static void validateSource(Field source, FieldValidator fieldValidator) {
        String path = source.path().toString();
        Field target = source.get("target");
        boolean value = target.get("value").isPresent();
        boolean average = target.get("averageValue").isPresent();
        switch (path.substring(path.lastIndexOf('.') + 1)) {
            case "object" -> {
                AutoscalerStrategy.validateReference(source.get("describedObject"), fieldValidator);
                validateMetricName(source, fieldValidator);
                validateTarget(target, fieldValidator);
                if (!value && !average) {
                    fieldValidator.required(
                            target.get("averageValue"), "must set either a target value or averageValue");
                }
            }
            case "external" -> {
                validateMetricName(source, fieldValidator);
                validateTarget(target, fieldValidator);
                if (!value && !average) {
                    fieldValidator.required(
                            target.get("averageValue"),
                            "must set either a target value for metric or a per-pod target");
                }
                if (value && average) {
                    fieldValidator.forbidden(
                            target.get("value"), "may not set both a target value for metric and a per-pod target");
                }
            }
            case "pods" -> {
                validateMetricName(source, fieldValidator);
                validateTarget(target, fieldValidator);
                if (target.get("averageValue").quantity().signum() <= 0) {
                    fieldValidator.required(target.get("averageValue"), "must specify a positive target averageValue");
                }
            }
            default -> validateResource(source, path.endsWith(".containerResource"), fieldValidator);
        }
    }

    private static void validateResource(Field source, boolean isContainerResource, FieldValidator fieldValidator) {
        Field target = source.get("target");
        if (source.get("name").isZeroValue()) {
            fieldValidator.required(source.get("name"), "must specify a resource name");
        }
        if (isContainerResource && source.get("container").isZeroValue()) {
            fieldValidator.required(source.get("container"), "must specify a container");
        }
        validateTarget(target, fieldValidator);
        boolean utilization = target.get("averageUtilization").isPresent();
        boolean average = target.get("averageValue").isPresent();
        if (!utilization && !average) {
            fieldValidator.required(
                    target.get("averageUtilization"), "must set either a target raw value or a target utilization");
        }
        if (utilization && average) {
            fieldValidator.forbidden(
                    target.get("averageValue"), "may not set both a target raw value and a target utilization");
        }
    }

    private static void validateMetricName(Field source, FieldValidator fieldValidator) {
        Field name = source.get("metric", "name");
        if (name.isZeroValue()) {
            fieldValidator.required(name, "must specify a metric name");
        } else {
            fieldValidator.validateString(name, Names::pathSegment);
        }
    }

    private static void validateTarget(Field target, FieldValidator fieldValidator) {
        Field type = target.get("type");
        if (type.isZeroValue()) {
            fieldValidator.required(type, "must specify a metric target type");
        }
        if (!List.of("Utilization", "Value", "AverageValue").contains(type.text())) {
            fieldValidator.reportInvalidString(type, "must be either Utilization, Value, or AverageValue");
        }
        for (String amount : List.of("value", "averageValue")) {
            Field each = target.get(amount);
            if (each.isPresent() && each.quantity().signum() <= 0) {
                fieldValidator.errors().invalid(each.path(), each.quantity().toString(), "must be positive");
            }
        }
        Field utilization = target.get("averageUtilization");
        if (utilization.isPresent() && utilization.longValue() < 1) {
            fieldValidator.invalid(utilization, "must be greater than 0");
        }
    }
}
