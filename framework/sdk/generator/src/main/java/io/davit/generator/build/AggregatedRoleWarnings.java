package io.davit.generator.build;

import io.davit.generator.crd.KindClasses;
import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.RbacGenerator;
import io.davit.generator.yaml.YamlDocuments;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the entries of a project's {@code aggregated.yaml} that are outdated or let a tenant leave its namespace. */
final class AggregatedRoleWarnings {

    private static final String FILE = "files/rbac/aggregated.yaml";

    private record Grant(String role, String crd) {}

    private AggregatedRoleWarnings() {}

    /** @param chart the file contents by path, including the project's own files */
    static List<String> find(Map<String, String> chart, List<Class<?>> classes) {
        List<Grant> grants = grants(chart.getOrDefault(FILE, ""));
        return Stream.concat(unknownCrds(grants, chart), classes.stream().flatMap(type -> escalations(grants, type)))
                .toList();
    }

    private static Stream<String> unknownCrds(List<Grant> grants, Map<String, String> chart) {
        return grants.stream()
                .map(Grant::crd)
                .distinct()
                .filter(name -> !chart.containsKey("files/crds/" + name + ".yaml"))
                .map(name -> ("%s grants access to %s, which is not a CRD of this chart; list your own CRDs there,"
                                + " or delete the file to grant only read access to all of them")
                        .formatted(FILE, name));
    }

    private static Stream<String> escalations(List<Grant> grants, Class<?> operator) {
        return KindClasses.primaryKindOf(operator)
                .filter(Namespaced.class::isAssignableFrom)
                .map(HasMetadata::getFullResourceName)
                .stream()
                .flatMap(crd -> grants.stream()
                        .filter(grant ->
                                grant.crd().equals(crd) && !grant.role().equals("view")))
                .flatMap(grant -> escalation(grant, operator).stream());
    }

    private static Optional<String> escalation(Grant grant, Class<?> operator) {
        String reach = RbacGenerator.generate(List.of(operator), warning -> {}).stream()
                .filter(Permission::reachesBeyondNamespace)
                .map(permission -> "%s (%s)".formatted(permission.resource(), String.join("; ", permission.reasons())))
                .collect(Collectors.joining(", "));
        return reach.isEmpty() ? Optional.empty() : Optional.of("""
                        %s lets the role %s write %s, whose operator reaches beyond the resource's namespace to %s; \
                        remove the CRD from that list, and grant write access with a role of your own""".formatted(FILE, grant.role(), grant.crd(), reach));
    }

    private static List<Grant> grants(String yaml) {
        try {
            return YamlDocuments.parse(FILE, yaml).stream()
                    .<Map.Entry<?, ?>>flatMap(document ->
                            document instanceof Map<?, ?> roles ? roles.entrySet().stream() : Stream.empty())
                    .flatMap(role -> role.getValue() instanceof List<?> crds
                            ? crds.stream().map(crd -> new Grant(String.valueOf(role.getKey()), String.valueOf(crd)))
                            : Stream.empty())
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of(); // rendering the chart reports the syntax error
        }
    }
}
