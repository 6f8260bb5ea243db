package io.davit.builtin.autoscaling;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.kinds.Converter;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts HorizontalPodAutoscalers between {@code autoscaling/v1} and the stored {@code autoscaling/v2}. Fields that v1 lacks become annotations of
 * the v1 object.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/">Horizontal Pod Autoscaling</a>
 */
public final class AutoscalerConverter implements Converter {

    private static final String ANNOTATION_PREFIX = "autoscaling.alpha.kubernetes.io/";
    private static final String METRICS_ANNOTATION = ANNOTATION_PREFIX + "metrics";
    private static final String CURRENT_METRICS_ANNOTATION = ANNOTATION_PREFIX + "current-metrics";
    private static final String CONDITIONS_ANNOTATION = ANNOTATION_PREFIX + "conditions";
    private static final String BEHAVIOR_ANNOTATION = ANNOTATION_PREFIX + "behavior";

    @Override
    public ObjectNode toStorageVersion(ObjectNode served) {
        Field annotations = Field.of(served.deepCopy()).get("metadata", "annotations");
        ObjectNode spec = Defaulting.ensureObject(served, "spec");
        ArrayNode metrics = Json.array();
        parseObjects(annotations.get(METRICS_ANNOTATION)).forEach(old -> metrics.add(V1Metrics.specToV2(old)));
        JsonNode cpu = spec.remove("targetCPUUtilizationPercentage");
        if (cpu != null && cpu.isNumber()) {
            metrics.add(createCpuMetric(cpu.intValue()));
        }
        spec.set("metrics", metrics);
        if (parseAnnotation(annotations.get(BEHAVIOR_ANNOTATION)) instanceof ObjectNode behavior) {
            spec.set("behavior", uncapitalizeKeys(behavior));
        }
        convertStatusToV2(served, annotations);
        dropAnnotations(served);
        return served.put("apiVersion", "autoscaling/v2");
    }

    private static void convertStatusToV2(ObjectNode served, Field annotations) {
        if (!(served.get("status") instanceof ObjectNode status)) {
            return;
        }
        JsonNode used = status.remove("currentCPUUtilizationPercentage");
        ArrayNode current = Json.array();
        parseObjects(annotations.get(CURRENT_METRICS_ANNOTATION))
                .forEach(old -> current.add(V1Metrics.statusToV2(old)));
        if (current.isEmpty() && used != null && used.isNumber()) {
            ObjectNode resource = Json.object().put("name", "cpu");
            resource.set("current", Json.object().set("averageUtilization", used));
            current.add(Json.object().put("type", "Resource").set("resource", resource));
        }
        if (!current.isEmpty()) {
            status.set("currentMetrics", current);
        }
        List<ObjectNode> conditions = parseObjects(annotations.get(CONDITIONS_ANNOTATION));
        if (!conditions.isEmpty()) {
            ArrayNode list = Json.array();
            conditions.forEach(list::add);
            status.set("conditions", list);
        }
    }

    @Override
    public ObjectNode toServedVersion(ObjectNode stored) {
        dropAnnotations(stored);
        ObjectNode spec = Defaulting.ensureObject(stored, "spec");
        ArrayNode others = Json.array();
        for (ObjectNode metric : Defaulting.objectsInList(spec, "metrics")) {
            Field utilization = Field.of(metric).get("resource", "target", "averageUtilization");
            boolean cpu = Field.of(metric).get("type").textEquals("Resource")
                    && Field.of(metric).get("resource", "name").textEquals("cpu")
                    && utilization.isPresent();
            if (!cpu) {
                others.add(V1Metrics.specToV1(metric));
            } else if (!spec.has("targetCPUUtilizationPercentage")) {
                spec.set("targetCPUUtilizationPercentage", utilization.value());
            }
        }
        spec.remove("metrics");
        setAnnotationIfNotEmpty(stored, METRICS_ANNOTATION, others);
        if (spec.remove("behavior") instanceof ObjectNode behavior) {
            Meta.of(stored)
                    .annotation(
                            BEHAVIOR_ANNOTATION,
                            Json.text(GoStructFormat.format("HorizontalPodAutoscalerBehavior", behavior)));
        }
        if (stored.get("status") instanceof ObjectNode status) {
            convertStatusToV1(stored, status);
        }
        return stored.put("apiVersion", "autoscaling/v1");
    }

    private static void convertStatusToV1(ObjectNode stored, ObjectNode status) {
        ArrayNode current = Json.array();
        for (ObjectNode metric : Defaulting.objectsInList(status, "currentMetrics")) {
            Field resource = Field.of(metric).get("resource");
            Field utilization = resource.get("current", "averageUtilization");
            if (resource.get("name").textEquals("cpu") && utilization.isPresent()) {
                status.set("currentCPUUtilizationPercentage", utilization.value());
            }
            current.add(V1Metrics.statusToV1(metric));
        }
        ArrayNode conditions = Json.array();
        Defaulting.objectsInList(status, "conditions")
                .forEach(condition -> conditions.add(V1Metrics.conditionToV1(condition)));
        status.remove(List.of("currentMetrics", "conditions"));
        setAnnotationIfNotEmpty(stored, CURRENT_METRICS_ANNOTATION, current);
        setAnnotationIfNotEmpty(stored, CONDITIONS_ANNOTATION, conditions);
    }

    private static void setAnnotationIfNotEmpty(ObjectNode object, String annotation, ArrayNode values) {
        if (!values.isEmpty()) {
            Meta.of(object).annotation(annotation, Json.text(values));
        }
    }

    /** Creates a metric that targets a percentage of the requested CPU. */
    static ObjectNode createCpuMetric(int percent) {
        ObjectNode target = Json.object().put("type", "Utilization").put("averageUtilization", percent);
        ObjectNode resource = Json.object().put("name", "cpu");
        resource.set("target", target);
        ObjectNode metric = Json.object().put("type", "Resource");
        metric.set("resource", resource);
        return metric;
    }

    static void dropAnnotations(ObjectNode object) {
        ObjectNode metadata = Defaulting.objectOrNull(object, "metadata");
        ObjectNode annotations = Defaulting.objectOrNull(metadata, "annotations");
        if (metadata != null && annotations != null) {
            annotations.remove(List.of(
                    METRICS_ANNOTATION, CURRENT_METRICS_ANNOTATION, CONDITIONS_ANNOTATION, BEHAVIOR_ANNOTATION));
            if (annotations.isEmpty()) {
                metadata.remove("annotations");
            }
        }
    }

    /** Parses the JSON in an annotation; returns null if it is malformed. */
    private static @Nullable JsonNode parseAnnotation(Field annotation) {
        if (annotation.isZeroValue()) {
            return null;
        }
        try {
            return Json.parse(annotation.text());
        } catch (JacksonException e) {
            // Kubernetes silently ignores a malformed annotation.
            return null;
        }
    }

    private static List<ObjectNode> parseObjects(Field annotation) {
        JsonNode parsed = parseAnnotation(annotation);
        List<ObjectNode> all = new ArrayList<>();
        if (parsed != null && parsed.isArray()) {
            parsed.forEach(each -> {
                if (each instanceof ObjectNode object) {
                    all.add(object);
                }
            });
        }
        return all;
    }

    private static JsonNode uncapitalizeKeys(JsonNode node) {
        if (node instanceof ObjectNode object) {
            ObjectNode lower = Json.object();
            object.properties().stream()
                    .filter(field -> !field.getValue().isNull())
                    .forEach(field -> lower.set(
                            field.getKey().substring(0, 1).toLowerCase(Locale.ROOT)
                                    + field.getKey().substring(1),
                            uncapitalizeKeys(field.getValue())));
            return lower;
        }
        if (node.isArray()) {
            ArrayNode list = Json.array();
            node.forEach(each -> list.add(uncapitalizeKeys(each)));
            return list;
        }
        return node;
    }
}
