package io.davit.admin.audit;

import io.davit.model.json.Json;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Renders an audit as JSON. */
final class JsonReport {

    private JsonReport() {}

    static ObjectNode render(String server, String version, List<CheckResult> results) {
        ObjectNode report = Json.object().put("server", server).put("version", version);
        ObjectNode summary = report.putObject("summary");
        for (String status : List.of("pass", "fail", "question", "unknown", "skipped")) {
            summary.put(
                    status,
                    results.stream()
                            .filter(each -> each.outcome().status().equals(status))
                            .count());
        }
        ArrayNode points = report.putArray("points");
        for (CheckResult result : results) {
            ObjectNode point = points.addObject()
                    .put("id", result.check().id())
                    .put("area", result.area())
                    .put("title", result.check().title())
                    .put("status", result.outcome().status())
                    .put("message", result.message());
            result.command().ifPresent(command -> point.put("command", command));
            ArrayNode findings = point.putArray("findings");
            result.findings().forEach(finding -> write(finding, findings.addObject()));
        }
        return report;
    }

    private static void write(Finding finding, ObjectNode json) {
        ClusterObject clusterObject = finding.object();
        if (clusterObject != null) {
            ObjectNode object = json.putObject("object")
                    .put("kind", clusterObject.resource().kind());
            if (!clusterObject.namespace().isEmpty()) {
                object.put("namespace", clusterObject.namespace());
            }
            object.put("name", clusterObject.name());
        }
        json.put("message", finding.message()).put("command", finding.command());
    }
}
