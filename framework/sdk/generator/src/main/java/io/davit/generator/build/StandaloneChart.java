package io.davit.generator.build;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The part of the chart that a standalone application packages, and installs on its own API server. */
final class StandaloneChart {

    private static final String STARTER_CLASS = "io/davit/standalone/StandaloneAutoConfiguration.class";
    private static final List<String> PACKAGED_PATHS =
            List.of("Chart.yaml", "files/crds/", "files/rbac/", "files/policies/");

    private StandaloneChart() {}

    static boolean isNeeded(ClassLoader loader) {
        return loader.getResource(STARTER_CLASS) != null;
    }

    /** Helm installs the CRDs and the permissions in a cluster, so the chart's pods must use that cluster. */
    static void selectHostCluster(Map<String, String> chart) {
        chart.merge("files/env.tpl", "\n- name: DAVIT_STANDALONE_ENABLED\n  value: \"false\"\n", String::concat);
    }

    /** @param chart empty to remove the files of an earlier build */
    static void write(Path resourceDirectory, Map<String, String> chart) {
        Map<String, String> files = new HashMap<>(chart);
        files.keySet().removeIf(path -> PACKAGED_PATHS.stream().noneMatch(path::startsWith));
        new TextFileDirectory(resourceDirectory.resolve("charts/application")).write(files, (path, text) -> true);
    }
}
