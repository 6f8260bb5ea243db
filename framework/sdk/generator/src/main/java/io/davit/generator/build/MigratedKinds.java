package io.davit.generator.build;

import io.davit.generator.crd.KindClasses;
import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.StorageMigrationPermissions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionSpec;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kinds whose stored objects an application keeps in step with the versions of their CRD.
 *
 * @param reconciledKinds with their CRDs. Their objects may still name a version that was removed.
 */
record MigratedKinds(
        List<CustomResourceDefinition> multiVersionCrds, Map<Class<?>, CustomResourceDefinition> reconciledKinds) {

    static final String MULTI_VERSION_FILE = "multi-version-crds.txt";
    static final String RECONCILED_FILE = "reconciled-resources.txt";

    /** @param beans the classes whose reconciled kinds are included */
    static MigratedKinds of(List<CustomResourceDefinition> crds, List<Class<?>> beans) {
        Map<Class<?>, CustomResourceDefinition> reconciled = new LinkedHashMap<>();
        beans.stream()
                .flatMap(bean -> KindClasses.primaryKindOf(bean).stream())
                .forEach(kind -> crds.stream()
                        .filter(crd -> crd.getMetadata().getName().equals(HasMetadata.getFullResourceName(kind)))
                        .forEach(crd -> reconciled.put(kind, crd)));
        return new MigratedKinds(
                crds.stream()
                        .filter(crd -> crd.getSpec().getVersions().size() > 1)
                        .toList(),
                reconciled);
    }

    Stream<Permission> permissions() {
        return Stream.concat(
                multiVersionCrds.stream().flatMap(StorageMigrationPermissions::requiredFor),
                reconciledKinds.keySet().stream()
                        .filter(kind -> !multiVersionCrds.contains(reconciledKinds.get(kind)))
                        .map(StorageMigrationPermissions::forRemovedVersions));
    }

    /** Returns the lists that the application reads at run time, by file name. */
    Map<String, String> files() {
        Map<String, String> files = new HashMap<>();
        multiVersionCrds.forEach(
                crd -> files.merge(MULTI_VERSION_FILE, crd.getMetadata().getName() + "\n", String::concat));
        reconciledKinds.forEach(
                (kind, crd) -> files.merge(RECONCILED_FILE, toLine(kind, crd.getSpec()), String::concat));
        return files;
    }

    private static String toLine(Class<?> kind, CustomResourceDefinitionSpec crd) {
        return Stream.concat(
                        Stream.of(
                                crd.getGroup(),
                                HasMetadata.getVersion(kind),
                                crd.getNames().getPlural(),
                                crd.getNames().getKind(),
                                crd.getScope()),
                        crd.getVersions().stream()
                                .filter(version -> Boolean.TRUE.equals(version.getServed()))
                                .map(CustomResourceDefinitionVersion::getName))
                .collect(Collectors.joining(" ", "", "\n"));
    }
}
