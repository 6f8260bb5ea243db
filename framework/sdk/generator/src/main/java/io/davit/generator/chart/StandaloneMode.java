package io.davit.generator.chart;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The mode in which a chart runs an application as its own API server, instead of as an operator of the host cluster.
 *
 * @param isDefault whether the chart's values select it
 * @param store the store that the application's own configuration names
 */
public record StandaloneMode(boolean isDefault, Store store) {

    /** Only the chart of a standalone application has this file. */
    public static final String FILE = "files/standalone.yaml";

    private static final String IF_ENABLED = "{{- if (.Values.standalone).enabled }}\n";
    private static final String UNLESS_ENABLED = "{{- if not (.Values.standalone).enabled }}\n";
    private static final String END = "{{- end }}\n";

    /** What the application installs on its own API server instead. */
    private static final List<String> HOST_CLUSTER_TEMPLATES = List.of(
            "templates/aggregated-roles.yaml",
            "templates/crds.yaml",
            "templates/rbac.yaml",
            "templates/rbac-own.yaml",
            "templates/webhooks.yaml");

    /** The choices of the value {@code standalone.store}. */
    public enum Store {
        EMBEDDED,
        POSTGRESQL,
        ETCD
    }

    /** Adds the mode's templates and values to a generated chart. */
    public void addTo(Map<String, String> chart) {
        String storeName = store.name().toLowerCase(Locale.ROOT);
        chart.put(FILE, "# The store that the application's own configuration names.\nstore: " + storeName + "\n");
        for (String path : List.of("templates/_standalone.tpl", "templates/standalone.yaml")) {
            chart.put(path, Chart.readResource(path));
        }
        for (String path : HOST_CLUSTER_TEMPLATES) {
            chart.computeIfPresent(path, (name, text) -> UNLESS_ENABLED + text + END);
        }
        chart.computeIfPresent(
                "templates/NOTES.txt",
                (name, text) ->
                        IF_ENABLED + Chart.readResource("standalone.notes.txt") + "{{- else -}}\n" + text + END);
        ChartValues.appendValuesAndSchemas(
                chart,
                Chart.readResource("standalone.values.yaml")
                        .replace("${enabled}", String.valueOf(isDefault))
                        .replace("${store}", storeName),
                Chart.readResource("standalone.schema.json"));
    }

    /** Passes the selected mode to the application. The project may have a {@code files/env.tpl} of its own by now. */
    public static void addVariables(Map<String, String> chart) {
        chart.merge("files/env.tpl", "\n{{ include \"davit.standalone.env\" . }}\n", String::concat);
    }
}
