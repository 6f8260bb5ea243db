package io.davit.operator.plan;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Objects;
import java.util.Set;

/** Tells the kinds of Kubernetes itself from those of its extensions. */
public final class ApiGroups {
    /** The groups that have a dot, as that of a CRD must. CRDs such as VolumeSnapshot use the same domain. */
    private static final Set<String> QUALIFIED_BUILT_IN_GROUPS = Set.of(
            "admissionregistration.k8s.io",
            "apiextensions.k8s.io",
            "apiregistration.k8s.io",
            "certificates.k8s.io",
            "coordination.k8s.io",
            "discovery.k8s.io",
            "events.k8s.io",
            "flowcontrol.apiserver.k8s.io",
            "internal.apiserver.k8s.io",
            "networking.k8s.io",
            "node.k8s.io",
            "rbac.authorization.k8s.io",
            "resource.k8s.io",
            "scheduling.k8s.io",
            "storage.k8s.io",
            "storagemigration.k8s.io");

    private ApiGroups() {}

    /** Returns whether a class stands for a custom resource, whether or not it extends {@code CustomResource}. */
    public static boolean isCustom(Class<?> kind) {
        String group = Objects.requireNonNullElse(HasMetadata.getGroup(kind), "");
        return group.contains(".") && !QUALIFIED_BUILT_IN_GROUPS.contains(group);
    }
}
