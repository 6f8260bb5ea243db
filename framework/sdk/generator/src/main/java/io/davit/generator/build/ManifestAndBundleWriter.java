package io.davit.generator.build;

import io.davit.generator.chart.ChartTargets;
import io.davit.generator.manifest.BundleExamples;
import io.davit.generator.manifest.OlmBundle;
import io.davit.generator.manifest.PlainManifests;
import io.davit.generator.template.ChartRenderer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the formats that are rendered from the chart: plain manifests and the OLM bundle.
 *
 * <p>A chart may be valid without being renderable in these formats. That fails the build only if the project has configured the format.
 */
final class ManifestAndBundleWriter {

    private static final String GENERATED_HEADER = "# Rendered from the Helm chart by Davit. Do not edit.\n";

    private final GeneratorSettings settings;
    private final Map<String, String> chartFiles;
    private final Consumer<String> warnings;

    ManifestAndBundleWriter(GeneratorSettings settings, Map<String, String> chartFiles, Consumer<String> warnings) {
        this.settings = settings;
        this.chartFiles = chartFiles;
        this.warnings = warnings;
    }

    /** @see OlmBundle#generate */
    void write(Supplier<List<?>> webhooks, Optional<String> skipRange) {
        Path file = settings.manifestValues();
        String values = file != null && Files.exists(file) ? TextFileDirectory.readText(file) : "";
        Map<String, String> projectFiles =
                settings.bundleFiles() == null ? Map.of() : new TextFileDirectory(settings.bundleFiles()).read();
        writeFormat(
                settings.manifests(),
                "the plain manifests",
                "skipManifests",
                !values.isEmpty() || settings.namespace() != null,
                () -> renderManifests(values));
        writeFormat(
                settings.bundle(),
                "the OLM bundle",
                "skipBundle",
                !projectFiles.keySet().stream().allMatch(BundleExamples::isExample),
                () -> OlmBundle.generate(
                        new ChartRenderer(chartFiles), values, webhooks.get(), projectFiles, skipRange));
    }

    /** The roles of a target have a directory of their own, so that they are not applied with the operator. */
    private Map<String, String> renderManifests(String values) {
        ChartRenderer chart = new ChartRenderer(chartFiles);
        Map<String, String> files = new TreeMap<>(PlainManifests.render(chart, settings.namespace(), values));
        ChartTargets.renderRoles(chartFiles, chart.metadata("name"))
                .ifPresent(roles -> files.put("targets/roles.yaml", roles));
        return files;
    }

    private void writeFormat(
            @Nullable Path path,
            String format,
            String skipSetting,
            boolean configured,
            Supplier<Map<String, String>> renderer) {
        if (path == null) {
            return;
        }
        TextFileDirectory directory = new TextFileDirectory(path);
        if (!directory.read().values().stream().allMatch(text -> text.startsWith(GENERATED_HEADER))) {
            throw new IllegalArgumentException(
                    "%s contains files that Davit did not generate; use a dedicated directory for %s"
                            .formatted(path, format));
        }
        Map<String, String> files = new TreeMap<>();
        try {
            renderer.get().forEach((name, text) -> files.put(name, GENERATED_HEADER + text));
        } catch (IllegalArgumentException e) {
            String problem = "cannot generate %s: %s".formatted(format, e.getMessage());
            if (configured) {
                throw new IllegalArgumentException(problem, e);
            }
            warnings.accept("%s. Set %s if you do not need this format".formatted(problem, skipSetting));
        } finally {
            // After a failure, this removes the outdated files.
            directory.write(files, (name, text) -> true);
        }
    }
}
