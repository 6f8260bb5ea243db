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

    private static final String RBAC_RULE_REASON_SUFFIX = ", @RbacRule";

    private DeclaredPermissions() {}

    /** Returns whether the reason denotes a declared rule rather than one derived from a method signature. */
    static boolean isRbacRuleReason(String reason) {
        return reason.endsWith(RBAC_RULE_REASON_SUFFIX);
    }

    static Stream<Permission> read(Class<?> type) {
        RbacRule[] rules = type.getAnnotationsByType(RbacRule.class);
        if (Arrays.toString(rules).contains("${")) {
            throw new IllegalArgumentException(type.getSimpleName()
                    + ": @RbacRule cannot have placeholders, because the build generates the roles");
        }
        return Arrays.stream(rules)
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
