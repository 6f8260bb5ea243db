package io.davit.generator.chart;

import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.PermissionScope;
import io.davit.generator.yaml.Yaml;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Renders the rules of a role as YAML, each with a comment that says what needs it. */
final class RbacRuleRenderer {

    private RbacRuleRenderer() {}

    static String render(Collection<Permission> permissions, PermissionScope scope) {
        return permissions.stream()
                .filter(permission -> permission.scope() == scope)
                .map(RbacRuleRenderer::renderRule)
                .collect(Collectors.joining());
    }

    private static String renderRule(Permission permission) {
        return "# " + String.join("; ", permission.reasons()) + "\n- apiGroups: "
                + formatList(List.of(permission.group()))
                + "  resources: " + formatList(List.of(permission.resource()))
                + (permission.names().isEmpty() ? "" : "  resourceNames: " + formatList(permission.names()))
                + "  verbs: " + formatList(permission.verbs());
    }

    private static String formatList(List<String> values) {
        return values.stream()
                .map(text -> text.matches("[-a-z0-9./]*[a-z][-a-z0-9./]*") ? Yaml.formatString(text) : quote(text))
                .collect(Collectors.joining(", ", "[", "]\n"));
    }

    private static String quote(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
