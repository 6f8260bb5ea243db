package io.davit.generator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.GoldenFiles;
import io.davit.generator.Samples;
import io.davit.generator.crd.CrdGenerator;
import io.davit.generator.rbac.RbacGenerator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ChartTest {

    static SortedMap<String, String> generateChart(Samples sample) {
        String name = sample.name().toLowerCase(Locale.ROOT);
        return Chart.generate(
                new Application(name, "1.0", "Sample: {{ .Values }}", "registry.example.com/" + name, true),
                CrdGenerator.of(sample.classes()),
                RbacGenerator.generate(sample.classes(), warning -> {}));
    }

    @ParameterizedTest
    @EnumSource
    void rbacRulesMatchGoldenFiles(Samples sample) {
        SortedMap<String, String> files = generateChart(sample);

        GoldenFiles.assertMatches(
                "rbac/" + sample.name().toLowerCase(Locale.ROOT) + ".yaml",
                "# in the cluster\n" + files.get("files/rbac/cluster.yaml") + "# in the watched namespaces\n"
                        + files.get("files/rbac/watched.yaml")
                        + (files.containsKey("files/rbac/own.yaml")
                                ? "# in its own namespace\n" + files.get("files/rbac/own.yaml")
                                : ""));
    }

    @Test
    void notesExplainHowToUninstallAConversionWebhook() {
        var chart = ChartWebhooks.generateChart(
                new Application("a", "1", "", "a", true),
                CrdGenerator.of(Samples.VERSIONS.classes()),
                List.of(),
                Set.of("cronjobs.batch.example.com"));

        assertThat(chart.get("templates/NOTES.txt"))
                .contains("rollout status", "kubectl get crd cronjobs.batch.example.com -o json");
    }
}
