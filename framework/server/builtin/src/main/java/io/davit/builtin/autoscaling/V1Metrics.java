package io.davit.builtin.autoscaling;

import io.davit.builtin.rules.Field;
import io.davit.model.json.Json;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ObjectNode;

/** Converts metrics to and from the flat JSON in the annotations of {@code autoscaling/v1} objects. */
final class V1Metrics {

    private V1Metrics() {}

    private static String sourceFieldName(Field metric) {
        String type = metric.get("type").text();
        return type.isEmpty() ? "" : type.substring(0, 1).toLowerCase(Locale.ROOT) + type.substring(1);
    }

    private static ObjectNode metricWithSource(Field metric, String source, ObjectNode content) {
        ObjectNode result = Json.object().put("type", metric.get("type").text());
        result.set(source, content);
        return result;
    }

    /** Converts a metric in the spec, whose v1 field names start with {@code target}. */
    static ObjectNode specToV1(ObjectNode metric) {
        return flattenToV1(metric, "target", false);
    }

    /** Converts a metric in the status, whose v1 field names start with {@code current}. Unknown values become 0. */
    static ObjectNode statusToV1(ObjectNode metric) {
        return flattenToV1(metric, "current", true);
    }

    private static ObjectNode flattenToV1(ObjectNode metric, String valuePrefix, boolean zeroWhenAbsent) {
        Field input = Field.of(metric);
        String name = sourceFieldName(input);
        Field source = input.get(name);
        Field value = source.get(valuePrefix, "value");
        Field average = source.get(valuePrefix, "averageValue");
        FlatObjectBuilder flat = new FlatObjectBuilder();
        switch (name) {
            case "object" ->
                flat.putDescribedObject(source)
                        .putText("metricName", source.get("metric", "name"))
                        .putQuantity(valuePrefix + "Value", value)
                        .putIfPresent("selector", source.get("metric", "selector"))
                        .putIfPresent("averageValue", average);
            case "pods" ->
                flat.putText("metricName", source.get("metric", "name"))
                        .putQuantity(valuePrefix + "AverageValue", average)
                        .putIfPresent("selector", source.get("metric", "selector"));
            case "external" ->
                flat.putText("metricName", source.get("metric", "name"))
                        .putIfPresent("metricSelector", source.get("metric", "selector"))
                        .putQuantity(valuePrefix + "Value", value, zeroWhenAbsent)
                        .putIfPresent(valuePrefix + "AverageValue", average);
            default ->
                flat.putText("name", source.get("name"))
                        .putIfPresent(valuePrefix + "AverageUtilization", source.get(valuePrefix, "averageUtilization"))
                        .putQuantity(valuePrefix + "AverageValue", average, zeroWhenAbsent)
                        .putIfPresent("container", source.get("container"));
        }
        return metricWithSource(input, name, flat.object);
    }

    static ObjectNode conditionToV1(ObjectNode condition) {
        Field input = Field.of(condition);
        FlatObjectBuilder flat =
                new FlatObjectBuilder().putText("type", input.get("type")).putText("status", input.get("status"));
        if (input.get("lastTransitionTime").isAbsent()) {
            flat.object.putNull("lastTransitionTime");
        }
        return flat.putIfPresent("lastTransitionTime", input.get("lastTransitionTime"))
                .putIfPresent("reason", input.get("reason"))
                .putIfPresent("message", input.get("message"))
                .object;
    }

    static ObjectNode specToV2(ObjectNode old) {
        Field input = Field.of(old);
        String name = sourceFieldName(input);
        Field source = input.get(name);
        FlatObjectBuilder target = new FlatObjectBuilder();
        FlatObjectBuilder content = new FlatObjectBuilder();
        switch (name) {
            case "object" -> {
                content.putIfPresent("describedObject", source.get("target"));
                boolean average = source.get("averageValue").isPresent();
                target.put("type", average ? "AverageValue" : "Value");
                target.putIfPresent(
                        average ? "averageValue" : "value", source.get(average ? "averageValue" : "targetValue"));
            }
            case "pods" ->
                target.put("type", "AverageValue").putIfPresent("averageValue", source.get("targetAverageValue"));
            case "external" ->
                target.put("type", source.get("targetValue").isPresent() ? "Value" : "AverageValue")
                        .putIfPresent("value", source.get("targetValue"))
                        .putIfPresent("averageValue", source.get("targetAverageValue"));
            default -> {
                Field utilization = source.get("targetAverageUtilization");
                content.putText("name", source.get("name")).putIfPresent("container", source.get("container"));
                target.put("type", utilization.isPresent() ? "Utilization" : "AverageValue")
                        .putIfPresent("averageUtilization", utilization)
                        .putIfPresent("averageValue", source.get("targetAverageValue"));
            }
        }
        putMetricIdentifier(name, source, content);
        content.object.set("target", target.object);
        return metricWithSource(input, name, content.object);
    }

    static ObjectNode statusToV2(ObjectNode old) {
        Field input = Field.of(old);
        String name = sourceFieldName(input);
        Field source = input.get(name);
        FlatObjectBuilder current = new FlatObjectBuilder();
        FlatObjectBuilder content = new FlatObjectBuilder();
        switch (name) {
            case "object" -> {
                content.putIfPresent("describedObject", source.get("target"));
                current.putIfPresent("value", source.get("currentValue"))
                        .putIfPresent("averageValue", source.get("averageValue"));
            }
            case "pods" -> current.putIfPresent("averageValue", source.get("currentAverageValue"));
            case "external" ->
                current.putIfPresent("value", source.get("currentValue"))
                        .putIfPresent("averageValue", source.get("currentAverageValue"));
            default -> {
                content.putText("name", source.get("name")).putIfPresent("container", source.get("container"));
                current.putIfPresent("averageUtilization", source.get("currentAverageUtilization"))
                        .putIfPresent("averageValue", source.get("currentAverageValue"));
            }
        }
        putMetricIdentifier(name, source, content);
        content.object.set("current", current.object);
        return metricWithSource(input, name, content.object);
    }

    private static void putMetricIdentifier(String name, Field source, FlatObjectBuilder content) {
        if (List.of("object", "pods", "external").contains(name)) {
            FlatObjectBuilder metric = new FlatObjectBuilder()
                    .putText("name", source.get("metricName"))
                    .putIfPresent("selector", source.get(name.equals("external") ? "metricSelector" : "selector"));
            content.object.set("metric", metric.object);
        }
    }

    /** Builds a flat JSON object, preserving field order. */
    private static final class FlatObjectBuilder {

        private final ObjectNode object = Json.object();

        FlatObjectBuilder put(String name, String value) {
            object.put(name, value);
            return this;
        }

        FlatObjectBuilder putText(String name, Field value) {
            object.put(name, value.text());
            return this;
        }

        FlatObjectBuilder putQuantity(String name, Field value) {
            object.put(name, value.isAbsent() ? "0" : value.text());
            return this;
        }

        FlatObjectBuilder putQuantity(String name, Field value, boolean zeroWhenAbsent) {
            return zeroWhenAbsent ? putQuantity(name, value) : putIfPresent(name, value);
        }

        FlatObjectBuilder putIfPresent(String name, Field value) {
            if (value.isPresent()) {
                object.set(name, value.value());
            }
            return this;
        }

        FlatObjectBuilder putDescribedObject(Field source) {
            Field reference = source.get("describedObject");
            FlatObjectBuilder target = new FlatObjectBuilder()
                    .putText("kind", reference.get("kind"))
                    .putText("name", reference.get("name"));
            if (!reference.get("apiVersion").isZeroValue()) {
                target.putText("apiVersion", reference.get("apiVersion"));
            }
            object.set("target", target.object);
            return this;
        }
    }
}
