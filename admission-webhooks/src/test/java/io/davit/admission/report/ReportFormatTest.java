package io.davit.admission.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.check.CheckedManifest;
import io.davit.admission.check.Finding;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.SkippedDocument;
import io.davit.model.json.Json;
import java.io.StringReader;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;
import tools.jackson.databind.JsonNode;

class ReportFormatTest {

    private static final Manifest POD = new Manifest(
            "my apps/web.yaml",
            7,
            Json.parseObject(
                    "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"namespace\":\"shop\",\"name\":\"web\"}}"
                            .getBytes()));
    private static final List<CheckedManifest> CHECKED_MANIFESTS = List.of(
            new CheckedManifest(
                    POD,
                    List.of(new Finding("tags", true, "no <tag> \u0007"), new Finding("owner", false, "no owner"))),
            new CheckedManifest(POD, List.of()));

    @Test
    void rendersOneTextLinePerFinding() {
        assertThat(ReportFormat.TEXT.render(CHECKED_MANIFESTS)).isEqualTo("""
                my apps/web.yaml:7: Pod shop/web: no <tag> \u0007 (tags)
                my apps/web.yaml:7: warning: Pod shop/web: no owner (owner)
                2 objects, 1 rejected
                """);
    }

    @Test
    void junitOutputEscapesMessages() throws Exception {
        Element suite = (Element) DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(ReportFormat.JUNIT.render(CHECKED_MANIFESTS))))
                .getElementsByTagName("testsuite")
                .item(0);
        assertThat(suite.getAttribute("tests")).isEqualTo("2");
        assertThat(suite.getAttribute("failures")).isEqualTo("1");
        assertThat(((Element) suite.getElementsByTagName("failure").item(0)).getAttribute("message"))
                .isEqualTo("no <tag> \uFFFD");
    }

    @Test
    void everyFormatReportsUncheckedDocuments() {
        List<CheckedManifest> skipped =
                List.of(CheckedManifest.of(new SkippedDocument("values.yaml", 3, "is not a Kubernetes object", false)));
        for (ReportFormat format : ReportFormat.values()) {
            assertThat(format.render(skipped)).contains("values.yaml", "not checked: it is not a Kubernetes object");
        }
        assertThat(ReportFormat.TEXT.render(skipped)).endsWith("1 object, none rejected, 1 not checked\n");
        assertThat(ReportFormat.JSON.render(skipped)).contains("\"checked\" : false", "\"unchecked\" : 1");
        assertThat(ReportFormat.JUNIT.render(skipped)).contains("skipped=\"1\"", "<skipped message=");
        assertThat(ReportFormat.SARIF.render(skipped)).contains("unchecked-document");
    }

    @Test
    void sarifIncludesTheLineNumber() {
        JsonNode result = Json.parse(
                        ReportFormat.SARIF.render(CHECKED_MANIFESTS).getBytes())
                .at("/runs/0/results/0");
        assertThat(result.path("ruleId").asString("")).isEqualTo("tags");
        assertThat(result.at("/locations/0/physicalLocation/artifactLocation/uri")
                        .asString(""))
                .isEqualTo("my%20apps/web.yaml");
        assertThat(result.at("/locations/0/physicalLocation/region/startLine").asInt())
                .isEqualTo(7);
    }
}
