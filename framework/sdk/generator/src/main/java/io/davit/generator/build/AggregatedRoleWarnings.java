package io.davit.generator.build;

import io.davit.generator.yaml.YamlDocuments;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the CRDs that a project's {@code aggregated.yaml} still names after they were renamed or removed. */
final class AggregatedRoleWarnings {

    private static final String FILE = "files/rbac/aggregated.yaml";

    private AggregatedRoleWarnings() {}

    /** @param chart the file contents by path, including the project's own files */
    static List<String> find(Map<String, String> chart) {
        return listedCrds(chart.getOrDefault(FILE, ""))
                .distinct()
                .filter(name -> !chart.containsKey("files/crds/" + name + ".yaml"))
                .map(name -> ("%s grants access to %s, which is not a CRD of this chart; list your own CRDs there,"
                                + " or delete the file to grant only read access to all of them")
                        .formatted(FILE, name))
                .toList();
    }

    private static Stream<String> listedCrds(String yaml) {
        try {
            return YamlDocuments.parse(FILE, yaml).stream()
                    .flatMap(document -> document instanceof Map<?, ?> roles ? roles.values().stream() : Stream.empty())
                    .flatMap(names -> names instanceof List<?> list ? list.stream() : Stream.empty())
                    .map(String::valueOf);
        } catch (IllegalArgumentException e) {
            return Stream.empty(); // rendering the chart reports the syntax error
        }
    }
}
