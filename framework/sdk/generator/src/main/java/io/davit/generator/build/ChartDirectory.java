package io.davit.generator.build;

import io.davit.generator.chart.ChartValues;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The output directory of a chart. It is regenerated on every build, so it must contain nothing else. */
final class ChartDirectory {

    private static final String CHART_FILE = "Chart.yaml";
    private static final String GENERATED_HEADER =
            "# Made from classes by Davit: change those, or add files of your own.\n";

    private ChartDirectory() {}

    /**
     * Adds the project's own files to a generated chart.
     *
     * @param additions a directory whose files are added to the chart or replace generated ones
     */
    static void overlayProjectFiles(Map<String, String> chart, @Nullable Path additions) {
        if (additions != null) {
            chart.putAll(new TextFileDirectory(additions).read());
            ChartValues.mergeExtraValuesAndSchema(chart);
        }
        chart.merge(CHART_FILE, GENERATED_HEADER, (text, header) -> header + text);
    }

    static void write(Path folder, Map<String, String> chart) {
        rejectHandWrittenFiles(folder);
        new TextFileDirectory(folder).write(chart, (file, text) -> true);
    }

    private static void rejectHandWrittenFiles(Path folder) {
        Path chartFile = folder.resolve(CHART_FILE);
        try {
            if (Files.exists(chartFile)
                    ? !TextFileDirectory.readText(chartFile).startsWith(GENERATED_HEADER)
                    : !isEmpty(folder)) {
                throw new IllegalArgumentException(
                        "chart: %s contains files that Davit did not generate; use a dedicated directory"
                                .formatted(folder));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + folder, e);
        }
    }

    private static boolean isEmpty(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return true;
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }
}
