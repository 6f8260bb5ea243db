package io.davit.generator.chart;

import io.davit.generator.rbac.Right;
import io.davit.generator.rbac.Scope;
import io.davit.generator.yaml.Yaml;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Renders the rules of a role as YAML, each with a comment that says what needs it. */
final class RoleRules {

    private RoleRules() {}

    static String of(Collection<Right> rights, Scope scope) {
        return rights.stream()
                .filter(right -> right.scope() == scope)
                .map(RoleRules::rule)
                .collect(Collectors.joining());
    }

    private static String rule(Right right) {
        return "# " + String.join("; ", right.reasons()) + "\n- apiGroups: " + list(List.of(right.group()))
                + "  resources: " + list(List.of(right.resource()))
                + (right.names().isEmpty() ? "" : "  resourceNames: " + list(right.names()))
                + "  verbs: " + list(right.verbs());
    }

    private static String list(List<String> texts) {
        return texts.stream()
                .map(text -> text.matches("[-a-z0-9./]*[a-z][-a-z0-9./]*") ? Yaml.text(text) : quoted(text))
                .collect(Collectors.joining(", ", "[", "]\n"));
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
