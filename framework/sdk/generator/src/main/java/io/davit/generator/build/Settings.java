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
import org.jspecify.annotations.Nullable;

/**
 * What to read and where to write, given by name so that any build tool can say it.
 *
 * @param classes folders of classes and JARs to search
 * @param libraries further ones, which are searched for operators alone: kinds that none of them serves are not the application's
 * @param definitions where definitions go, one file each
 * @param chart where the Helm chart goes
 * @param additions files of the author's own for the chart, which may replace generated ones
 * @param rights what tests found out about them
 * @param baseline the definitions of the release before
 * @param update whether the baseline is made anew
 */
record Settings(
        List<Path> classes,
        List<Path> libraries,
        @Nullable Path definitions,
        @Nullable Path chart,
        @Nullable Path additions,
        @Nullable Path rights,
        @Nullable Path baseline,
        boolean update,
        Application application) {

    private static final Set<String> KNOWN = Set.of(
            "classes",
            "libraries",
            "definitions",
            "chart",
            "additions",
            "rights",
            "baseline",
            "update",
            "name",
            "version",
            "description",
            "image",
            "kubeVersion");

    static Settings of(Map<String, String> given, ClassLoader loader) {
        refuseUnknown(given);
        String name = given.getOrDefault("name", "operator");
        return new Settings(
                paths(given, "classes"),
                paths(given, "libraries"),
                path(given, "definitions"),
                path(given, "chart"),
                path(given, "additions"),
                path(given, "rights"),
                path(given, "baseline"),
                Boolean.parseBoolean(given.get("update")),
                new Application(
                        name,
                        given.getOrDefault("version", "0.0.0"),
                        given.getOrDefault("description", ""),
                        given.getOrDefault("image", name),
                        WebServer.isIn(loader),
                        WebServer.servesMetrics(loader),
                        given.containsKey("kubeVersion")
                                ? KubeVersion.parse(given.get("kubeVersion"))
                                : KubeVersion.OLDEST));
    }

    private static void refuseUnknown(Map<String, String> given) {
        Set<String> unknown = new TreeSet<>(given.keySet());
        unknown.removeAll(KNOWN);
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("unknown setting %s; known are %s"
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
