package io.davit.generator.chart;

import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.PermissionScope;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The part of a chart that configures targets, and the roles that an application needs in them. */
public final class ChartTargets {

    private static final String CLUSTER_RULES = "files/targets/cluster.yaml";
    private static final String NAMESPACE_RULES = "files/targets/namespaces.yaml";

    private ChartTargets() {}

    /** @param permissions the rules in a target; without any, the chart stays as it is */
    public static void addTo(Map<String, String> chart, Collection<Permission> permissions) {
        if (permissions.isEmpty()) {
            return;
        }
        chart.put(CLUSTER_RULES, RbacRuleRenderer.render(permissions, PermissionScope.CLUSTER));
        chart.put(NAMESPACE_RULES, RbacRuleRenderer.render(permissions, PermissionScope.WATCHED));
        for (String path : List.of("templates/_targets.tpl", "templates/targets.yaml")) {
            chart.put(path, Chart.readResource(path));
        }
        chart.computeIfPresent(
                "templates/deployment.yaml", (path, text) -> "{{- include \"davit.targets.addValues\" . }}\n" + text);
        ChartValues.appendValuesAndSchemas(
                chart, Chart.readResource("targets.values.yaml"), Chart.readResource("targets.schema.json"));
    }

    /** Returns the manifest that the administrator of a target applies, if the chart has targets. */
    public static Optional<String> renderRoles(Map<String, String> chart, String chartName) {
        return Optional.ofNullable(chart.get(CLUSTER_RULES))
                .map(clusterRules -> Chart.readResource("target-roles.yaml")
                        .replace("${name}", chartName)
                        .replace("${clusterRules}\n", clusterRules)
                        .replace("${namespaceRules}\n", chart.getOrDefault(NAMESPACE_RULES, "")));
    }
}
