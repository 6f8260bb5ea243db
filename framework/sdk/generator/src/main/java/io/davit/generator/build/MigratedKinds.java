package io.davit.generator.build;

import io.davit.generator.crd.KindClasses;
import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.StorageMigrationPermissions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kinds whose stored objects an application keeps in step with the versions of their CRD.
 *
 * @param singleVersionKinds reconciled kinds, whose objects may still name a version that was removed
 */
record MigratedKinds(List<CustomResourceDefinition> multiVersionCrds, List<Class<?>> singleVersionKinds) {
    static final String MULTI_VERSION_FILE = "multi-version-crds.txt";
    static final String SINGLE_VERSION_FILE = "single-version-resources.txt";

    /** @param beans the classes whose single-version kinds are included */
    static MigratedKinds of(List<CustomResourceDefinition> crds, List<Class<?>> beans) {
        Set<String> singleVersion = crds.stream()
                .filter(crd -> crd.getSpec().getVersions().size() == 1)
                .map(crd -> crd.getMetadata().getName())
                .collect(Collectors.toSet());
        return new MigratedKinds(
                crds.stream()
                        .filter(crd -> crd.getSpec().getVersions().size() > 1)
                        .toList(),
                beans.stream()
                        .<Class<?>>flatMap(bean -> KindClasses.primaryKindOf(bean).stream())
                        .filter(kind -> singleVersion.contains(HasMetadata.getFullResourceName(kind)))
                        .distinct()
                        .toList());
    }

    Stream<Permission> permissions() {
        return Stream.concat(
                multiVersionCrds.stream().flatMap(StorageMigrationPermissions::requiredFor),
                singleVersionKinds.stream().map(StorageMigrationPermissions::forRemovedVersions));
    }

    /** Returns the lists that the application reads at run time, by file name. */
    Map<String, String> files() {
        Map<String, String> files = new HashMap<>();
        multiVersionCrds.forEach(
                crd -> files.merge(MULTI_VERSION_FILE, crd.getMetadata().getName() + "\n", String::concat));
        for (Class<?> kind : singleVersionKinds) {
            String name = String.join(
                    ".", HasMetadata.getPlural(kind), HasMetadata.getVersion(kind), HasMetadata.getGroup(kind));
            files.merge(SINGLE_VERSION_FILE, name + "\n", String::concat);
        }
        return files;
    }
}
