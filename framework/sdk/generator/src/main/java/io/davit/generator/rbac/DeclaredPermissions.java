package io.davit.generator.rbac;

import io.davit.operator.RbacRule;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the {@code @RbacRule} declarations of beans that use a client directly. */
final class DeclaredPermissions {

    /** The built-in cluster-scoped resources. */
    private static final Set<String> CLUSTER_SCOPED_RESOURCES = Set.of(
            "apiservices",
            "certificatesigningrequests",
            "clusterrolebindings",
            "clusterroles",
            "clustertrustbundles",
            "componentstatuses",
            "csidrivers",
            "csinodes",
            "customresourcedefinitions",
            "deviceclasses",
            "flowschemas",
            "gatewayclasses",
            "ingressclasses",
            "ipaddresses",
            "mutatingadmissionpolicies",
            "mutatingadmissionpolicybindings",
            "mutatingwebhookconfigurations",
            "namespaces",
            "nodes",
            "persistentvolumes",
            "priorityclasses",
            "prioritylevelconfigurations",
            "resourceslices",
            "runtimeclasses",
            "selfsubjectaccessreviews",
            "selfsubjectreviews",
            "selfsubjectrulesreviews",
            "servicecidrs",
            "storageclasses",
            "subjectaccessreviews",
            "tokenreviews",
            "validatingadmissionpolicies",
            "validatingadmissionpolicybindings",
            "validatingwebhookconfigurations",
            "volumeattachments",
            "volumeattributesclasses");

    private static final Set<String> READ_VERBS = Set.of("get", "list", "watch");

    private static final String RBAC_RULE_REASON_SUFFIX = ", @RbacRule";

    private DeclaredPermissions() {}

    /** Returns whether the reason denotes a declared rule rather than one derived from a method signature. */
    static boolean isRbacRuleReason(String reason) {
        return reason.endsWith(RBAC_RULE_REASON_SUFFIX);
    }

    /** Returns the rules for the cluster of the resources. */
    static Stream<Permission> read(Class<?> type) {
        return read(type, false);
    }

    static List<Permission> readForTargets(Class<?> type) {
        List<Permission> permissions = read(type, true).toList();
        for (Permission each : permissions) {
            if (each.scope() != PermissionScope.WATCHED || !READ_VERBS.containsAll(each.verbs())) {
                throw new IllegalArgumentException(
                        "%s: the @RbacRule for %s has inTargets = true, so it can only get, list and watch in a resource's namespace"
                                .formatted(type.getSimpleName(), each.resource()));
            }
        }
        return permissions;
    }

    private static Stream<Permission> read(Class<?> type, boolean inTargets) {
        RbacRule[] rules = type.getAnnotationsByType(RbacRule.class);
        if (Arrays.toString(rules).contains("${")) {
            throw new IllegalArgumentException(type.getSimpleName()
                    + ": @RbacRule cannot have placeholders, because the build generates the roles");
        }
        return Arrays.stream(rules)
                .filter(rule -> rule.inTargets() == inTargets)
                .flatMap(rule -> Arrays.stream(rule.apiGroups())
                        .flatMap(group -> Arrays.stream(rule.resources())
                                .map(resource -> new Permission(
                                        rule.allNamespaces() || isClusterScoped(resource)
                                                ? PermissionScope.CLUSTER
                                                : PermissionScope.WATCHED,
                                        group,
                                        resource,
                                        List.of(rule.resourceNames()),
                                        List.of(rule.verbs()),
                                        Set.of(type.getSimpleName() + RBAC_RULE_REASON_SUFFIX)))));
    }

    /** Returns whether a resource or subresource is built in and cluster-scoped. */
    static boolean isClusterScoped(String resource) {
        return CLUSTER_SCOPED_RESOURCES.contains(resource.split("/", 2)[0]);
    }
}
