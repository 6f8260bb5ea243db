package io.davit.admission.report;

import io.davit.admission.check.CheckedManifest;
import io.davit.admission.check.Finding;
import io.davit.model.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A SARIF log with one run: the format that code scanning tools import. The {@code add} methods return the new object, for optional properties.
 *
 * @see <a href="https://docs.oasis-open.org/sarif/sarif/v2.1.0/sarif-v2.1.0.html">SARIF 2.1.0</a>
 */
public final class SarifReport {

    /** The rule ID for a manifest that the API server rejects as invalid. */
    private static final String INVALID_RULE_ID = "invalid-manifest";

    /** The rule ID for a document that was not checked, or only in part. */
    private static final String UNCHECKED_RULE_ID = "unchecked-document";

    private final ObjectNode log = Json.object()
            .put("$schema", "https://json.schemastore.org/sarif-2.1.0.json")
            .put("version", "2.1.0");
    private final ObjectNode run = log.putArray("runs").addObject();

    public SarifReport() {
        run.putObject("tool").putObject("driver").put("name", "davit").putArray("rules");
        run.putArray("results");
    }

    /** Reports the findings of a policy check. */
    static String render(List<CheckedManifest> checked) {
        SarifReport report = new SarifReport();
        checked.stream()
                .flatMap(each -> each.findings().stream())
                .map(SarifReport::ruleId)
                .distinct()
                .sorted()
                .forEach(report::addRule);
        for (CheckedManifest each : checked) {
            for (Finding finding : each.findings()) {
                String message = (each.manifest().title() + " " + finding.message()).strip();
                Stream<String> path =
                        Stream.of(each.manifest().file().replace('\\', '/').split("/", -1));
                report.addResult(ruleId(finding), finding.rejected() ? "error" : "warning", message, path)
                        .withObject("/locations/0/physicalLocation/region")
                        .put("startLine", each.manifest().line());
            }
        }
        return report.toJson().toPrettyString() + "\n";
    }

    private static String ruleId(Finding finding) {
        if (finding.unchecked()) {
            return UNCHECKED_RULE_ID;
        }
        return finding.policy().isEmpty() ? INVALID_RULE_ID : finding.policy();
    }

    public ObjectNode addRule(String id) {
        return run.withArray("/tool/driver/rules").addObject().put("id", id);
    }

    /** @param path the unencoded segments of the path of the artifact that the result is about */
    public ObjectNode addResult(String ruleId, String level, String message, Stream<String> path) {
        ObjectNode result =
                run.withArray("/results").addObject().put("ruleId", ruleId).put("level", level);
        result.putObject("message").put("text", message);
        String uri = path.map(segment ->
                        URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20"))
                .collect(Collectors.joining("/"));
        result.withObject("/locations/0/physicalLocation/artifactLocation").put("uri", uri);
        return result;
    }

    public ObjectNode toJson() {
        return log;
    }
}
