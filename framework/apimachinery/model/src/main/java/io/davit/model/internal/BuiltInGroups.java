package io.davit.model.internal;

import java.util.Set;

/**
 * The API groups in which Kubernetes itself stores objects. The domain does not tell, because CRDs such as
 * VolumeSnapshot also use {@code k8s.io}.
 */
public final class BuiltInGroups {

    private static final Set<String> NAMES = Set.of(
            "",
            "admissionregistration.k8s.io",
            "apiextensions.k8s.io",
            "apiregistration.k8s.io",
            "apps",
            "autoscaling",
            "batch",
            "certificates.k8s.io",
            "coordination.k8s.io",
            "discovery.k8s.io",
            "events.k8s.io",
            "extensions",
            "flowcontrol.apiserver.k8s.io",
            "internal.apiserver.k8s.io",
            "networking.k8s.io",
            "node.k8s.io",
            "policy",
            "rbac.authorization.k8s.io",
            "resource.k8s.io",
            "scheduling.k8s.io",
            "storage.k8s.io",
            "storagemigration.k8s.io");

    private BuiltInGroups() {}

    /** @param group empty for the core group */
    public static boolean contains(String group) {
        return NAMES.contains(group);
    }
}
