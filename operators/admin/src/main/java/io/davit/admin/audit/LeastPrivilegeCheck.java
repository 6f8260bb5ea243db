package io.davit.admin.audit;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Finds overly broad role bindings. Named users and groups may be administrators; service accounts and groups such as
 * {@code system:authenticated} may not.
 */
final class LeastPrivilegeCheck {

    private static final Set<String> OVERLY_BROAD_SUBJECTS =
            Set.of("system:anonymous", "system:unauthenticated", "system:authenticated", "system:serviceaccounts");

    private LeastPrivilegeCheck() {}

    static Outcome check(Cluster cluster) {
        Map<String, ClusterObject> roles = new HashMap<>();
        Stream.of(AuditedResource.CLUSTER_ROLES, AuditedResource.ROLES)
                .flatMap(cluster::listAll)
                .forEach(role -> roles.put(role.displayName(), role));
        Stream<Finding> bindings = Stream.of(AuditedResource.CLUSTER_ROLE_BINDINGS, AuditedResource.ROLE_BINDINGS)
                .flatMap(cluster::listAll)
                .filter(binding -> !binding.labels().containsKey("kubernetes.io/bootstrapping"))
                .flatMap(binding -> Stream.ofNullable(roles.get(roleDisplayName(binding)))
                        .flatMap(role -> findExcessPermissions(cluster, binding, role)));
        Stream<Finding> servers = ControlPlane.componentPods(cluster, "kube-apiserver").stream()
                .filter(pod -> ControlPlane.flagValue(pod, "--authorization-mode")
                        .orElse("")
                        .contains("AlwaysAllow"))
                .map(pod -> pod.createFinding(
                        "allows every request; set --authorization-mode=Node,RBAC", pod.kubectlCommand("describe")));
        return Outcome.of(
                Stream.concat(servers, bindings),
                "no service account has full permissions, and no catch-all built-in group can write objects or read Secrets");
    }

    private static String roleDisplayName(ClusterObject binding) {
        String kind = binding.textAt("/roleRef/kind");
        return kind + " " + (kind.equals("Role") ? binding.namespace() + "/" : "") + binding.textAt("/roleRef/name");
    }

    private static Stream<Finding> findExcessPermissions(Cluster cluster, ClusterObject binding, ClusterObject role) {
        boolean isWildcard = role.elementsAt("/rules")
                .anyMatch(rule -> ClusterObject.containsAny(rule.path("verbs"), "*")
                        && ClusterObject.containsAny(rule.path("resources"), "*")
                        && ClusterObject.containsAny(rule.path("apiGroups"), "*", ""));
        boolean sensitive = role.elementsAt("/rules").anyMatch(LeastPrivilegeCheck::isSensitive);
        return binding.elementsAt("/subjects").flatMap(subject -> {
            String name = subject.path("name").asString("");
            String account = serviceAccountName(subject, binding);
            if (account.isEmpty() && OVERLY_BROAD_SUBJECTS.contains(name) && sensitive) {
                return Stream.of(binding.createFinding(
                        "lets " + name + " write objects or read Secrets through " + role.displayName(),
                        binding.kubectlCommand("edit")));
            }
            if (!account.isEmpty()
                    && isWildcard
                    && cluster.isNamespaceAudited(account.substring(0, account.indexOf('/')))) {
                return Stream.of(binding.createFinding(
                        "grants service account " + account + " full permissions through " + role.displayName(),
                        "davit permissions compare " + ClusterObject.shellQuote(account) + " AUDIT_LOG"));
            }
            return Stream.empty();
        });
    }

    /** Returns {@code namespace/name} for a subject that refers to service accounts, otherwise an empty string. */
    private static String serviceAccountName(JsonNode subject, ClusterObject binding) {
        String name = subject.path("name").asString("");
        if (subject.path("kind").asString("").equals("ServiceAccount")) {
            return subject.path("namespace").asString(binding.namespace()) + "/" + name;
        }
        String[] parts = name.split(":");
        if (name.startsWith("system:serviceaccount:") && parts.length == 4) {
            return parts[2] + "/" + parts[3];
        }
        return name.startsWith("system:serviceaccounts:") && parts.length == 3 ? parts[2] + "/*" : "";
    }

    private static boolean isSensitive(JsonNode rule) {
        boolean writes = ClusterObject.containsAny(
                rule.path("verbs"), "*", "create", "update", "patch", "delete", "deletecollection", "impersonate");
        boolean stored = rule.path("resources")
                .valueStream()
                .anyMatch(each -> !each.asString("").endsWith("reviews"));
        boolean secrets = ClusterObject.containsAny(rule.path("resources"), "*", "secrets")
                && ClusterObject.containsAny(rule.path("apiGroups"), "*", "");
        return (writes && stored) || secrets;
    }
}
