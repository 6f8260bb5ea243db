package io.davit.generator.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a bundled operator's committed chart matches the one generated from its classes.
 * {@code -Ddavit.chart.update} regenerates it.
 *
 * <p>A test in the operator's module extends this class. Surefire sets the property {@code davit.version}.
 */
public abstract class ChartContract {

    private final Path chartDirectory;
    private final String kubeVersion;
    private final String description;

    /** @param chartDirectory the chart's directory, whose name with the prefix {@code davit-} is the chart's name */
    protected ChartContract(Path chartDirectory, String kubeVersion, String description) {
        this.chartDirectory = chartDirectory;
        this.kubeVersion = kubeVersion;
        this.description = description;
    }

    @Test
    void checkedInChartMatchesGeneratedChart(@TempDir Path folder) throws IOException {
        generateChart(folder);
        Map<String, String> generated = new TextFileDirectory(folder).read();
        // A copy, because Flux and Git for Windows drop symbolic links.
        assertDirectoryMatches(
                chartDirectory.resolveSibling("operators/charts/davit-" + chartDirectory.getFileName()), generated);

        for (String file : List.of("LICENSE", "NOTICE")) {
            generated.put(
                    file,
                    Files.readString(chartDirectory.resolveSibling("operators").resolve(file)));
        }
        assertDirectoryMatches(chartDirectory, generated);
    }

    private static void assertDirectoryMatches(Path path, Map<String, String> files) {
        TextFileDirectory directory = new TextFileDirectory(path);
        if (System.getProperty("davit.chart.update") != null) {
            directory.write(files, (name, text) -> true);
        }
        assertThat(directory.read()).as("%s", path).isEqualTo(files);
    }

    private void generateChart(Path folder) {
        Map<String, String> settings = Map.of(
                "classes",
                "target/classes",
                "additions",
                "src/main/chart",
                "permissions",
                "src/main/permissions.yaml",
                "name",
                "davit-" + chartDirectory.getFileName(),
                "version",
                System.getProperty("davit.version"),
                "kubeVersion",
                kubeVersion,
                "description",
                description,
                "chart",
                folder.toString());
        assertThat(Generation.run(settings, warning -> {})).isEmpty();
    }
}
