package io.davit.app.audit;

import io.davit.model.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders an audit as SARIF, with one rule per check and one result per finding. Manual checks are results of kind
 * {@code review}, and checks that could not run are of kind {@code open}.
 *
 * @see <a href="https://docs.oasis-open.org/sarif/sarif/v2.1.0/sarif-v2.1.0.html">SARIF 2.1.0</a>
 */
final class SarifReport {

    private SarifReport() {}

    static ObjectNode of(List<Result> results, boolean complete) {
        ObjectNode report = Json.object()
                .put("$schema", "https://json.schemastore.org/sarif-2.1.0.json")
                .put("version", "2.1.0");
        ObjectNode run = report.putArray("runs").addObject();
        ArrayNode rules =
                run.putObject("tool").putObject("driver").put("name", "davit").putArray("rules");
        run.putArray("invocations").addObject().put("executionSuccessful", complete);
        ArrayNode written = run.putArray("results");
        for (Result result : results) {
            ObjectNode rule = rules.addObject().put("id", result.point().id());
            rule.putObject("shortDescription").put("text", result.point().title());
            rule.putObject("properties").putArray("tags").add(result.area());
            result.findings().forEach(finding -> add(written, result, "fail", finding));
            result.command()
                    .ifPresent(command -> add(
                            written,
                            result,
                            result.outcome() instanceof Outcome.Question ? "review" : "open",
                            Finding.ofCluster(result.message(), command)));
        }
        return report;
    }

    private static void add(ArrayNode written, Result of, String kind, Finding finding) {
        ObjectNode result = written.addObject()
                .put("ruleId", of.point().id())
                .put("kind", kind)
                .put("level", kind.equals("fail") ? "error" : "none");
        result.putObject("message").put("text", finding.text() + "\nCommand: " + finding.command());
        Item item = finding.object();
        ObjectNode location = result.putArray("locations").addObject();
        // Code scanning services drop results without a file, so each object is reported as one.
        location.putObject("physicalLocation")
                .putObject("artifactLocation")
                .put("uri", item == null ? "cluster" : uri(item));
        location.putArray("logicalLocations")
                .addObject()
                .put("fullyQualifiedName", item == null ? "cluster" : item.title())
                .put("kind", "resource");
    }

    private static String uri(Item item) {
        return Stream.of("cluster", item.namespace(), item.resource().qualified(), item.name())
                .filter(part -> !part.isEmpty())
                .map(part -> URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20"))
                .collect(Collectors.joining("/"));
    }
}
