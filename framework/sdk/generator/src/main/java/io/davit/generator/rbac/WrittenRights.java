package io.davit.generator.rbac;

import io.davit.operator.RbacRule;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What authors write themselves, for beans with a client of their own. */
final class WrittenRights {

    /** Kubernetes' own resources without a namespace. */
    private static final Set<String> OF_THE_CLUSTER = Set.of(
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

    private static final String ANNOTATION = ", @RbacRule";

    private WrittenRights() {}

    /** Whether an author wrote the right down; others come from what methods take and return. */
    static boolean isReason(String reason) {
        return reason.endsWith(ANNOTATION);
    }

    static Stream<Right> of(Class<?> type) {
        return Arrays.stream(type.getAnnotationsByType(RbacRule.class))
                .flatMap(rule -> Arrays.stream(rule.apiGroups())
                        .flatMap(group -> Arrays.stream(rule.resources())
                                .map(resource -> new Right(
                                        rule.allNamespaces() || isOfTheCluster(resource)
                                                ? Scope.CLUSTER
                                                : Scope.WATCHED,
                                        group,
                                        resource,
                                        List.of(rule.resourceNames()),
                                        List.of(rule.verbs()),
                                        Set.of(type.getSimpleName() + ANNOTATION)))));
    }

    /** Whether a resource or subresource is one of Kubernetes' own without a namespace. */
    static boolean isOfTheCluster(String resource) {
        return OF_THE_CLUSTER.contains(resource.split("/", 2)[0]);
    }
}
