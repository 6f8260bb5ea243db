package io.davit.admission.report;

import io.davit.admission.check.CheckedManifest;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reports each object and its findings as JSON. */
final class JsonReport {

    private JsonReport() {}

    static String render(List<CheckedManifest> checked) {
        ObjectNode report = Json.object();
        ArrayNode objects = report.putArray("objects");
        ArrayNode policies = report.putArray("policies");
        for (CheckedManifest each : checked) {
            Meta meta = Meta.of(each.manifest().object());
            ObjectNode object = (each.isInputObject() ? objects : policies)
                    .addObject()
                    .put("file", each.manifest().file())
                    .put("line", each.manifest().line())
                    .put("apiVersion", each.manifest().kind().apiVersion())
                    .put("kind", each.manifest().kind().kind())
                    .put("namespace", meta.namespace())
                    .put("name", meta.name())
                    .put("refused", each.isRejected())
                    .put("checked", !each.isUnchecked());
            ArrayNode findings = object.putArray("findings");
            each.findings()
                    .forEach(finding -> findings.addObject()
                            .put("policy", finding.policy())
                            .put("refused", finding.rejected())
                            .put("message", finding.message()));
        }
        report.putObject("summary")
                .put("objects", objects.size())
                .put(
                        "refused",
                        checked.stream().filter(CheckedManifest::isRejected).count())
                .put(
                        "unchecked",
                        checked.stream().filter(CheckedManifest::isUnchecked).count());
        return report.toPrettyString() + "\n";
    }
}
