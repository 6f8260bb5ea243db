package io.davit.generator.build;

import io.davit.generator.chart.Application;
import io.davit.generator.chart.KubeVersion;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The generator's inputs and outputs, passed as named strings so that any build tool can supply them.
 *
 * @param classes class directories and JARs to scan
 * @param libraries additional ones, scanned only for operators; kinds that none of those reconciles do not belong to
 *     the application
 * @param sources the source and resource directories, for Javadoc and application properties
 * @param crdSources files and directories with existing CRDs, which replace generated ones
 * @param crdDirectory the output directory for CRDs, one file each
 * @param chart the output directory for the Helm chart
 * @param chartFiles the project's own chart files, which may replace generated ones
 * @param manifests the output directory for plain manifests and their kustomization
 * @param namespace the namespace of the plain manifests
 * @param manifestValues the file of chart values for the plain manifests and the OLM bundle
 * @param bundle the output directory for the OLM bundle
 * @param bundleFiles the project's own files for the OLM bundle
 * @param permissions the file of permissions recorded by tests
 * @param baseline the CRDs of the previous release
 * @param update whether to rewrite the baseline
 * @param apiGroups the API groups whose CRDs the project ships; empty if it does not declare them
 * @param strictEmbeddedTypes whether embedded Kubernetes types get their list keys and required fields; null if undecided
 * @param standaloneChart whether the chart runs the application as its own API server by default
 * @param reference the output directory for the API reference
 */
record GeneratorSettings(
        List<Path> classes,
        List<Path> libraries,
        List<Path> sources,
        List<Path> crdSources,
        @Nullable Path crdDirectory,
        @Nullable Path chart,
        @Nullable Path chartFiles,
        @Nullable Path manifests,
        @Nullable String namespace,
        @Nullable Path manifestValues,
        @Nullable Path bundle,
        @Nullable Path bundleFiles,
        @Nullable Path permissions,
        @Nullable Path baseline,
        boolean update,
        Set<String> apiGroups,
        @Nullable Boolean strictEmbeddedTypes,
        boolean standaloneChart,
        @Nullable Path reference,
        Application application) {

    private static final Set<String> KEYS = Set.of(
            "classes",
            "libraries",
            "sources",
            "crdSources",
            "definitions",
            "chart",
            "additions",
            "manifests",
            "namespace",
            "manifestValues",
            "bundle",
            "bundleFiles",
            "permissions",
            "baseline",
            "update",
            "apiGroups",
            "strictEmbeddedTypes",
            "standaloneChart",
            "reference",
            "name",
            "version",
            "description",
            "image",
            "kubeVersion");

    static GeneratorSettings of(Map<String, String> settings, ClassLoader loader) {
        rejectUnknownKeys(settings);
        String name = settings.getOrDefault("name", "operator");
        boolean probes = WebServerDetector.isPresent(
                loader,
                Stream.concat(parsePaths(settings, "classes").stream(), parsePaths(settings, "sources").stream())
                        .toList());
        boolean standaloneChart = Boolean.parseBoolean(settings.get("standaloneChart"));
        return new GeneratorSettings(
                parsePaths(settings, "classes"),
                parsePaths(settings, "libraries"),
                parsePaths(settings, "sources"),
                parsePaths(settings, "crdSources"),
                parsePath(settings, "definitions"),
                parsePath(settings, "chart"),
                parsePath(settings, "additions"),
                parsePath(settings, "manifests"),
                settings.get("namespace"),
                parsePath(settings, "manifestValues"),
                parsePath(settings, "bundle"),
                parsePath(settings, "bundleFiles"),
                parsePath(settings, "permissions"),
                parsePath(settings, "baseline"),
                Boolean.parseBoolean(settings.get("update")),
                Set.copyOf(List.of(StringUtils.tokenizeToStringArray(settings.get("apiGroups"), ","))),
                settings.containsKey("strictEmbeddedTypes")
                        ? Boolean.valueOf(settings.get("strictEmbeddedTypes"))
                        : null,
                standaloneChart,
                parsePath(settings, "reference"),
                new Application(
                        name,
                        settings.getOrDefault("version", "0.0.0"),
                        settings.getOrDefault("description", ""),
                        settings.getOrDefault("image", name),
                        probes,
                        probes && WebServerDetector.hasPrometheus(loader),
                        settings.containsKey("kubeVersion")
                                ? KubeVersion.parse(settings.get("kubeVersion"))
                                : KubeVersion.OLDEST_SUPPORTED,
                        standaloneChart ? Application.Memory.STANDALONE : Application.Memory.OPERATOR));
    }

    /** Returns the directory for what the application reads at run time, if the CRDs are written to its class path. */
    Optional<Path> resourceDirectory() {
        return Optional.ofNullable(crdDirectory)
                .filter(each -> each.endsWith("META-INF/fabric8"))
                .map(each -> each.resolveSibling("davit"));
    }

    private static void rejectUnknownKeys(Map<String, String> settings) {
        Set<String> unknown = new TreeSet<>(settings.keySet());
        unknown.removeAll(KEYS);
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("unknown setting %s; known settings are %s"
                    .formatted(String.join(", ", unknown), String.join(", ", new TreeSet<>(KEYS))));
        }
    }

    private static List<Path> parsePaths(Map<String, String> settings, String name) {
        return Arrays.stream(settings.getOrDefault(name, "").split(File.pathSeparator))
                .filter(path -> !path.isEmpty())
                .map(Path::of)
                .toList();
    }

    private static @Nullable Path parsePath(Map<String, String> settings, String name) {
        String value = settings.get(name);
        return value == null ? null : Path.of(value);
    }
}
