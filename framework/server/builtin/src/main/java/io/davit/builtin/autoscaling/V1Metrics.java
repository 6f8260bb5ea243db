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

    private static ObjectNode wrap(Field metric, String source, ObjectNode content) {
        ObjectNode result = Json.object().put("type", metric.get("type").text());
        result.set(source, content);
        return result;
    }

    /** Converts a metric in the spec, whose v1 field names start with {@code target}. */
    static ObjectNode specToV1(ObjectNode metric) {
        return flatten(metric, "target", false);
    }

    /** Converts a metric in the status, whose v1 field names start with {@code current}. Unknown values become 0. */
    static ObjectNode statusToV1(ObjectNode metric) {
        return flatten(metric, "current", true);
    }

    private static ObjectNode flatten(ObjectNode metric, String amounts, boolean zeroWhenAbsent) {
        Field from = Field.of(metric);
        String name = sourceFieldName(from);
        Field source = from.get(name);
        Field value = source.get(amounts, "value");
        Field average = source.get(amounts, "averageValue");
        FlatBuilder flat = new FlatBuilder();
        switch (name) {
            case "object" ->
                flat.putReference(source)
                        .putText("metricName", source.get("metric", "name"))
                        .putQuantity(amounts + "Value", value)
                        .putIfPresent("selector", source.get("metric", "selector"))
                        .putIfPresent("averageValue", average);
            case "pods" ->
                flat.putText("metricName", source.get("metric", "name"))
                        .putQuantity(amounts + "AverageValue", average)
                        .putIfPresent("selector", source.get("metric", "selector"));
            case "external" ->
                flat.putText("metricName", source.get("metric", "name"))
                        .putIfPresent("metricSelector", source.get("metric", "selector"))
                        .putQuantity(amounts + "Value", value, zeroWhenAbsent)
                        .putIfPresent(amounts + "AverageValue", average);
            default ->
                flat.putText("name", source.get("name"))
                        .putIfPresent(amounts + "AverageUtilization", source.get(amounts, "averageUtilization"))
                        .putQuantity(amounts + "AverageValue", average, zeroWhenAbsent)
                        .putIfPresent("container", source.get("container"));
        }
        return wrap(from, name, flat.object);
    }

    static ObjectNode conditionToV1(ObjectNode condition) {
        Field from = Field.of(condition);
        FlatBuilder flat = new FlatBuilder().putText("type", from.get("type")).putText("status", from.get("status"));
        if (from.get("lastTransitionTime").isAbsent()) {
            flat.object.putNull("lastTransitionTime");
        }
        return flat.putIfPresent("lastTransitionTime", from.get("lastTransitionTime"))
                .putIfPresent("reason", from.get("reason"))
                .putIfPresent("message", from.get("message"))
                .object;
    }

    static ObjectNode specToV2(ObjectNode old) {
        Field from = Field.of(old);
        String name = sourceFieldName(from);
        Field source = from.get(name);
        FlatBuilder target = new FlatBuilder();
        FlatBuilder content = new FlatBuilder();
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
        putIdentifier(name, source, content);
        content.object.set("target", target.object);
        return wrap(from, name, content.object);
    }

    static ObjectNode statusToV2(ObjectNode old) {
        Field from = Field.of(old);
        String name = sourceFieldName(from);
        Field source = from.get(name);
        FlatBuilder current = new FlatBuilder();
        FlatBuilder content = new FlatBuilder();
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
        putIdentifier(name, source, content);
        content.object.set("current", current.object);
        return wrap(from, name, content.object);
    }

    private static void putIdentifier(String name, Field source, FlatBuilder content) {
        if (List.of("object", "pods", "external").contains(name)) {
            FlatBuilder metric = new FlatBuilder()
                    .putText("name", source.get("metricName"))
                    .putIfPresent("selector", source.get(name.equals("external") ? "metricSelector" : "selector"));
            content.object.set("metric", metric.object);
        }
    }

    /** Builds a flat JSON object, preserving field order. */
    private static final class FlatBuilder {

        private final ObjectNode object = Json.object();

        FlatBuilder put(String name, String value) {
            object.put(name, value);
            return this;
        }

        FlatBuilder putText(String name, Field value) {
            object.put(name, value.text());
            return this;
        }

        FlatBuilder putQuantity(String name, Field value) {
            object.put(name, value.isAbsent() ? "0" : value.text());
            return this;
        }

        FlatBuilder putQuantity(String name, Field value, boolean zeroWhenAbsent) {
            return zeroWhenAbsent ? putQuantity(name, value) : putIfPresent(name, value);
        }

        FlatBuilder putIfPresent(String name, Field value) {
            if (value.isPresent()) {
                object.set(name, value.value());
            }
            return this;
        }

        FlatBuilder putReference(Field source) {
            Field reference = source.get("describedObject");
            FlatBuilder target =
                    new FlatBuilder().putText("kind", reference.get("kind")).putText("name", reference.get("name"));
            if (!reference.get("apiVersion").isZero()) {
                target.putText("apiVersion", reference.get("apiVersion"));
            }
            object.set("target", target.object);
            return this;
        }
    }
}
