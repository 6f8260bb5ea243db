package io.davit.generator.build;

import io.davit.generator.chart.StandaloneMode;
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

    static StandaloneMode.Store configuredStore(ApplicationProperties properties) {
        if (Boolean.parseBoolean(properties.get("davit.server.postgresql.enabled", ""))) {
            return StandaloneMode.Store.POSTGRESQL;
        }
        String servers =
                properties.get("davit.server.etcd.servers", properties.get("davit.server.etcd.servers[0]", ""));
        return servers.isEmpty() || servers.equals("[]") ? StandaloneMode.Store.EMBEDDED : StandaloneMode.Store.ETCD;
    }

    /** @param chart empty to remove the files of an earlier build */
    static void write(Path resourceDirectory, Map<String, String> chart) {
        Map<String, String> files = new HashMap<>(chart);
        files.keySet().removeIf(path -> PACKAGED_PATHS.stream().noneMatch(path::startsWith));
        new TextFileDirectory(resourceDirectory.resolve("charts/application")).write(files, (path, text) -> true);
    }
}
