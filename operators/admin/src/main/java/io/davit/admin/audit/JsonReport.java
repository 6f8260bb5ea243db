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
        ArrayNode checksJson = report.putArray("points");
        for (CheckResult result : results) {
            ObjectNode checkJson = checksJson
                    .addObject()
                    .put("id", result.check().id())
                    .put("area", result.category())
                    .put("title", result.check().title())
                    .put("status", result.outcome().status())
                    .put("message", result.message());
            result.suggestedCommand().ifPresent(command -> checkJson.put("command", command));
            ArrayNode findings = checkJson.putArray("findings");
            result.findings().forEach(finding -> writeFinding(finding, findings.addObject()));
        }
        return report;
    }

    private static void writeFinding(Finding finding, ObjectNode json) {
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
