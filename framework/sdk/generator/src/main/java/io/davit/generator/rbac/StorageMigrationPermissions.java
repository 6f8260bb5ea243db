package io.davit.generator.rbac;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionSpec;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The permissions with which an application migrates the objects of a CRD to its storage version. */
public final class StorageMigrationPermissions {

    private static final String APIEXTENSIONS_GROUP = "apiextensions.k8s.io";
    private static final Set<String> MIGRATION_REASONS = Set.of("storage version migration");

    private StorageMigrationPermissions() {}

    public static Stream<Permission> requiredFor(CustomResourceDefinition crd) {
        List<String> name = List.of(crd.getMetadata().getName());
        CustomResourceDefinitionSpec spec = crd.getSpec();
        PermissionScope scope =
                "Namespaced".equals(spec.getScope()) ? PermissionScope.WATCHED : PermissionScope.CLUSTER;
        // These apply to the cluster only if all namespaces are watched, which the migration requires.
        return Stream.of(
                new Permission(
                        scope,
                        spec.getGroup(),
                        spec.getNames().getPlural(),
                        List.of(),
                        List.of("get", "list", "patch"),
                        MIGRATION_REASONS),
                new Permission(
                        scope,
                        APIEXTENSIONS_GROUP,
                        "customresourcedefinitions",
                        name,
                        List.of("get"),
                        MIGRATION_REASONS),
                new Permission(
                        scope,
                        APIEXTENSIONS_GROUP,
                        "customresourcedefinitions/status",
                        name,
                        List.of("patch"),
                        MIGRATION_REASONS));
    }

    /** Returns the permission to repair the managed fields after a version was removed or rolled back. */
    public static Permission forRemovedVersions(Class<?> kind) {
        return Permission.forKind(kind, "", "removed API versions", "list", "patch");
    }
}
