package io.davit.builtin.autoscaling;

import io.davit.kinds.table.Ages;
import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for HorizontalPodAutoscalers, with each metric's current value and target. */
final class AutoscalerColumns {

    private AutoscalerColumns() {}

    static TablePrinter forAutoscalers() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Reference",
                        "The resource that is scaled.",
                        h -> Cells.stringAt(h, "spec", "scaleTargetRef", "kind")
                                + "/"
                                + Cells.stringAt(h, "spec", "scaleTargetRef", "name"))
                .textColumn("Targets", "The current and target value of each metric.", AutoscalerColumns::formatTargets)
                .textColumn(
                        "MinPods",
                        "The minimum number of replicas.",
                        h -> Cells.stringOr(Cells.UNSET, h, "spec", "minReplicas"))
                .numberColumn("MaxPods", "The maximum number of replicas.", h -> Cells.longAt(h, "spec", "maxReplicas"))
                .numberColumn(
                        "Replicas",
                        "The current number of replicas.",
                        h -> Cells.longAt(h, "status", "currentReplicas"))
                .ageColumn()
                .build();
    }

    private static String formatTargets(ObjectNode autoscaler) {
        JsonNode metricSpec = readMetricsOrV1Cpu(autoscaler, "spec", "metrics", "targetCPUUtilizationPercentage");
        JsonNode metricStatus =
                readMetricsOrV1Cpu(autoscaler, "status", "currentMetrics", "currentCPUUtilizationPercentage");
        List<String> all = new ArrayList<>();
        for (int i = 0; i < metricSpec.size(); i++) {
            all.add(formatTarget(metricSpec.get(i), metricStatus.path(i)));
        }
        return all.isEmpty() ? Cells.NONE : Cells.joinTruncated(all, 2, ", ");
    }

    /** Returns the metrics. For an {@code autoscaling/v1} object, that is its single CPU metric. */
    private static JsonNode readMetricsOrV1Cpu(ObjectNode autoscaler, String part, String field, String v1Field) {
        JsonNode metrics = Cells.nodeAt(autoscaler, part, field);
        JsonNode old = Cells.nodeAt(autoscaler, part, v1Field);
        if (metrics.isArray() || !old.isNumber()) {
            return metrics;
        }
        ObjectNode metric = Json.object().put("type", "Resource");
        ObjectNode cpu = metric.putObject("resource").put("name", "cpu");
        cpu.putObject(part.equals("spec") ? "target" : "current").set("averageUtilization", old);
        return Json.array().add(metric);
    }

    private static String formatTarget(JsonNode metricSpec, JsonNode metricStatus) {
        return switch (Cells.stringAt(metricSpec, "type")) {
            case "External" -> formatCurrentOverTarget(metricSpec.path("external"), metricStatus.path("external"));
            case "Object" -> formatCurrentOverTarget(metricSpec.path("object"), metricStatus.path("object"));
            case "Pods" -> {
                String now = metricStatus.has("pods")
                        ? Cells.stringOr("0", metricStatus, "pods", "current", "averageValue")
                        : Ages.UNKNOWN;
                yield now + "/" + Cells.stringAt(metricSpec, "pods", "target", "averageValue");
            }
            case "Resource" -> formatResourceMetric(metricSpec.path("resource"), metricStatus.path("resource"));
            case "ContainerResource" ->
                formatResourceMetric(metricSpec.path("containerResource"), metricStatus.path("containerResource"));
            default -> "<unknown type>";
        };
    }

    private static String formatCurrentOverTarget(JsonNode metricSpec, JsonNode metricStatus) {
        boolean average = Cells.hasField(metricSpec, "target", "averageValue");
        String field = average ? "averageValue" : "value";
        String now = Cells.stringOr(Ages.UNKNOWN, metricStatus, "current", field);
        return now + "/" + Cells.stringAt(metricSpec, "target", field) + (average ? " (avg)" : "");
    }

    private static String formatResourceMetric(JsonNode metricSpec, JsonNode metricStatus) {
        String name = Cells.stringAt(metricSpec, "name") + ": ";
        if (Cells.hasField(metricSpec, "target", "averageValue")) {
            String now = metricStatus.isObject()
                    ? Cells.stringOr("0", metricStatus, "current", "averageValue")
                    : Ages.UNKNOWN;
            return name + now + "/" + Cells.stringAt(metricSpec, "target", "averageValue");
        }
        return name + formatPercent(metricStatus.path("current"), Ages.UNKNOWN) + "/"
                + formatPercent(metricSpec.path("target"), "<auto>");
    }

    private static String formatPercent(JsonNode metricValue, String fallback) {
        return Cells.hasField(metricValue, "averageUtilization")
                ? Cells.longAt(metricValue, "averageUtilization") + "%"
                : fallback;
    }
}
