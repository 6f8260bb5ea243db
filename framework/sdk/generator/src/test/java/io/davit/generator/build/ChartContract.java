package io.davit.generator.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The chart of a bundled operator, as administrators install it, is the one that the operator's classes make. {@code -Ddavit.chart.update} makes it
 * anew.
 *
 * <p>A test of the operator's module extends this. Surefire gives it the property {@code davit.version}.
 */
public abstract class ChartContract {

    private final Path chart;
    private final String kubeVersion;
    private final String description;

    /** @param chart its folder; what is installed is called {@code davit-} and the folder's name */
    protected ChartContract(Path chart, String kubeVersion, String description) {
        this.chart = chart;
        this.kubeVersion = kubeVersion;
        this.description = description;
    }

    @Test
    void isMadeFromTheseClasses(@TempDir Path folder) throws IOException {
        if (System.getProperty("davit.chart.update") != null) {
            make(chart);
        }
        make(folder);

        assertThat(texts(chart)).isEqualTo(texts(folder));
    }

    private void make(Path folder) {
        Map<String, String> settings = Map.of(
                "classes",
                "target/classes",
                "additions",
                "src/main/chart",
                "rights",
                "src/main/rights.yaml",
                "name",
                "davit-" + chart.getFileName(),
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

    private static Map<String, String> texts(Path folder) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.put(folder.relativize(file).toString(), Files.readString(file));
            }
        }
        return texts;
    }
}
