package io.davit.generator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alerts of a generated chart, as Helm renders them and Prometheus evaluates them. */
@Tag("e2e")
class AlertsTest {

    @Test
    void alertRulesPassPromtoolTests(@TempDir Path directory) throws Exception {
        Helm helm = new Helm(directory);
        Map<String, String> files = ChartWebhooks.generateChart(
                new Application("shop", "1.0", "", "shop", true), List.of(), List.of(), Set.of());
        files.put("files/monitoring/ignored-kinds.yaml", "[Run, Snapshot]");
        List<JsonNode> manifests = helm.template(
                helm.writeChart(files),
                "alerts: {enabled: true, guideUrl: 'https://example.com/guide/'}",
                "--namespace",
                "east");
        Files.writeString(
                directory.resolve("rules.yaml"),
                Helm.filterByKind("PrometheusRule", manifests)
                        .getFirst()
                        .path("spec")
                        .toString());
        Path test = Files.copy(Path.of("src/test/resources/alerts-test.yaml"), directory.resolve("test.yaml"));

        Process promtool = new ProcessBuilder("promtool", "test", "rules", test.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(promtool.waitFor()).as(output).isZero();
    }
}
