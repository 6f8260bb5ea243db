package io.davit.admin.audit;

import io.davit.admission.report.SarifReport;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maps an audit to SARIF: a rule for each check and a result for each finding. A manual check is a result of kind {@code review}; a check that could
 * not run is a result of kind {@code open}.
 */
final class SarifResults {

    private SarifResults() {}

    static ObjectNode render(List<CheckResult> results, boolean complete) {
        SarifReport report = new SarifReport();
        for (CheckResult result : results) {
            ObjectNode rule = report.addRule(result.check().id());
            rule.putObject("shortDescription").put("text", result.check().title());
            rule.putObject("properties").putArray("tags").add(result.category());
            result.findings().forEach(finding -> addResult(report, result, "fail", finding));
            String kind = result.outcome() instanceof Outcome.Manual ? "review" : "open";
            result.suggestedCommand()
                    .ifPresent(
                            command -> addResult(report, result, kind, Finding.ofCluster(result.message(), command)));
        }
        report.toJson().withObject("/runs/0/invocations/0").put("executionSuccessful", complete);
        return report.toJson();
    }

    private static void addResult(SarifReport report, CheckResult checkResult, String kind, Finding finding) {
        ClusterObject clusterObject = finding.object();
        // Code scanning tools drop results without a file, so each object stands in for one.
        Stream<String> path = clusterObject == null
                ? Stream.of("cluster")
                : Stream.of(
                                "cluster",
                                clusterObject.namespace(),
                                clusterObject.resource().qualifiedName(),
                                clusterObject.name())
                        .filter(segment -> !segment.isEmpty());
        String message = finding.displayMessage() + "\nCommand: " + finding.command();
        report.addResult(checkResult.check().id(), kind.equals("fail") ? "error" : "none", message, path)
                .put("kind", kind)
                .withObject("/locations/0/logicalLocations/0")
                .put("fullyQualifiedName", clusterObject == null ? "cluster" : clusterObject.displayName())
                .put("kind", "resource");
    }
}
