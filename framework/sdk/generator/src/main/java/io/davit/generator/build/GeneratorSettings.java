package io.davit.generator.build;

import io.davit.generator.chart.Application;
import io.davit.generator.chart.KubeVersion;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The generator's inputs and outputs, passed as named strings so that any build tool can supply them.
 *
 * @param classes class directories and JARs to scan
 * @param libraries additional ones, scanned only for operators; kinds that none of those reconciles do not belong to
 *     the application
 * @param sources the source and resource directories, for Javadoc and application properties
 * @param crdSources files and directories with existing CRDs, which replace generated ones
 * @param definitions the output directory for CRDs, one file each
 * @param chart the output directory for the Helm chart
 * @param additions the project's own chart files, which may replace generated ones
 * @param manifests the output directory for plain manifests and their kustomization
 * @param namespace the namespace of the plain manifests
 * @param manifestValues the file of chart values for the plain manifests and the OLM bundle
 * @param bundle the output directory for the OLM bundle
 * @param bundleFiles the project's own files for the OLM bundle
 * @param rights the file of permissions recorded by tests
 * @param baseline the CRDs of the previous release
 * @param update whether to rewrite the baseline
 */
record GeneratorSettings(
        List<Path> classes,
        List<Path> libraries,
        List<Path> sources,
        List<Path> crdSources,
        @Nullable Path definitions,
        @Nullable Path chart,
        @Nullable Path additions,
        @Nullable Path manifests,
        @Nullable String namespace,
        @Nullable Path manifestValues,
        @Nullable Path bundle,
        @Nullable Path bundleFiles,
        @Nullable Path rights,
        @Nullable Path baseline,
        boolean update,
        Application application) {

    private static final Set<String> KNOWN = Set.of(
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
            "rights",
            "baseline",
            "update",
            "name",
            "version",
            "description",
            "image",
            "kubeVersion");

    static GeneratorSettings of(Map<String, String> given, ClassLoader loader) {
        refuseUnknown(given);
        String name = given.getOrDefault("name", "operator");
        boolean probes = WebServer.isIn(
                loader,
                Stream.concat(paths(given, "classes").stream(), paths(given, "sources").stream())
                        .toList());
        return new GeneratorSettings(
                paths(given, "classes"),
                paths(given, "libraries"),
                paths(given, "sources"),
                paths(given, "crdSources"),
                path(given, "definitions"),
                path(given, "chart"),
                path(given, "additions"),
                path(given, "manifests"),
                given.get("namespace"),
                path(given, "manifestValues"),
                path(given, "bundle"),
                path(given, "bundleFiles"),
                path(given, "rights"),
                path(given, "baseline"),
                Boolean.parseBoolean(given.get("update")),
                new Application(
                        name,
                        given.getOrDefault("version", "0.0.0"),
                        given.getOrDefault("description", ""),
                        given.getOrDefault("image", name),
                        probes,
                        probes && WebServer.hasPrometheus(loader),
                        given.containsKey("kubeVersion")
                                ? KubeVersion.parse(given.get("kubeVersion"))
                                : KubeVersion.OLDEST));
    }

    private static void refuseUnknown(Map<String, String> given) {
        Set<String> unknown = new TreeSet<>(given.keySet());
        unknown.removeAll(KNOWN);
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("unknown setting %s; known settings are %s"
                    .formatted(String.join(", ", unknown), String.join(", ", new TreeSet<>(KNOWN))));
        }
    }

    private static List<Path> paths(Map<String, String> given, String name) {
        return Arrays.stream(given.getOrDefault(name, "").split(File.pathSeparator))
                .filter(path -> !path.isEmpty())
                .map(Path::of)
                .toList();
    }

    private static @Nullable Path path(Map<String, String> given, String name) {
        String value = given.get(name);
        return value == null ? null : Path.of(value);
    }
}
