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
                        h -> Cells.text(h, "spec", "scaleTargetRef", "kind")
                                + "/"
                                + Cells.text(h, "spec", "scaleTargetRef", "name"))
                .textColumn("Targets", "The current and target value of each metric.", AutoscalerColumns::formatTargets)
                .textColumn(
                        "MinPods",
                        "The minimum number of replicas.",
                        h -> Cells.textOr(Cells.UNSET, h, "spec", "minReplicas"))
                .numberColumn(
                        "MaxPods", "The maximum number of replicas.", h -> Cells.integer(h, "spec", "maxReplicas"))
                .numberColumn(
                        "Replicas",
                        "The current number of replicas.",
                        h -> Cells.integer(h, "status", "currentReplicas"))
                .ageColumn()
                .build();
    }

    private static String formatTargets(ObjectNode autoscaler) {
        JsonNode desired = metrics(autoscaler, "spec", "metrics", "targetCPUUtilizationPercentage");
        JsonNode existing = metrics(autoscaler, "status", "currentMetrics", "currentCPUUtilizationPercentage");
        List<String> all = new ArrayList<>();
        for (int i = 0; i < desired.size(); i++) {
            all.add(formatTarget(desired.get(i), existing.path(i)));
        }
        return all.isEmpty() ? Cells.NONE : Cells.joinTruncated(all, 2, ", ");
    }

    /** Returns the metrics. For an {@code autoscaling/v1} object, that is its single CPU metric. */
    private static JsonNode metrics(ObjectNode autoscaler, String part, String field, String oldField) {
        JsonNode metrics = Cells.at(autoscaler, part, field);
        JsonNode old = Cells.at(autoscaler, part, oldField);
        if (metrics.isArray() || !old.isNumber()) {
            return metrics;
        }
        ObjectNode metric = Json.object().put("type", "Resource");
        ObjectNode cpu = metric.putObject("resource").put("name", "cpu");
        cpu.putObject(part.equals("spec") ? "target" : "current").set("averageUtilization", old);
        return Json.array().add(metric);
    }

    private static String formatTarget(JsonNode desired, JsonNode existing) {
        return switch (Cells.text(desired, "type")) {
            case "External" -> averageOrValue(desired.path("external"), existing.path("external"));
            case "Object" -> averageOrValue(desired.path("object"), existing.path("object"));
            case "Pods" -> {
                String now = existing.has("pods")
                        ? Cells.textOr("0", existing, "pods", "current", "averageValue")
                        : Ages.UNKNOWN;
                yield now + "/" + Cells.text(desired, "pods", "target", "averageValue");
            }
            case "Resource" -> formatResourceMetric(desired.path("resource"), existing.path("resource"));
            case "ContainerResource" ->
                formatResourceMetric(desired.path("containerResource"), existing.path("containerResource"));
            default -> "<unknown type>";
        };
    }

    private static String averageOrValue(JsonNode desired, JsonNode existing) {
        boolean average = Cells.has(desired, "target", "averageValue");
        String field = average ? "averageValue" : "value";
        String now = Cells.textOr(Ages.UNKNOWN, existing, "current", field);
        return now + "/" + Cells.text(desired, "target", field) + (average ? " (avg)" : "");
    }

    private static String formatResourceMetric(JsonNode desired, JsonNode existing) {
        String name = Cells.text(desired, "name") + ": ";
        if (Cells.has(desired, "target", "averageValue")) {
            String now = existing.isObject() ? Cells.textOr("0", existing, "current", "averageValue") : Ages.UNKNOWN;
            return name + now + "/" + Cells.text(desired, "target", "averageValue");
        }
        return name + formatPercent(existing.path("current"), Ages.UNKNOWN) + "/"
                + formatPercent(desired.path("target"), "<auto>");
    }

    private static String formatPercent(JsonNode from, String none) {
        return Cells.has(from, "averageUtilization") ? Cells.integer(from, "averageUtilization") + "%" : none;
    }
}
