package io.davit.test;

import io.davit.generator.crd.CrdGenerator;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The CRDs that operator tests have installed in their cluster. */
final class TestCrds {

    private static final Logger LOG = LoggerFactory.getLogger(TestCrds.class);
    private static final String FIELD_MANAGER = "davit-test";

    private final Map<String, CustomResourceDefinition> installedCrdsByName = new HashMap<>();
    private final Set<String> createdNames = new HashSet<>();

    /**
     * Installs the CRDs of the primary kinds, or updates those from an earlier test run.
     *
     * @throws IllegalStateException if a different CRD was installed by someone else, since others may depend on it
     */
    synchronized void install(OperatorKinds kinds, KubernetesClient client) {
        for (CustomResourceDefinition desired : CrdGenerator.ofKinds(kinds.primaryKinds(), kinds.beanClasses())) {
            String name = desired.getMetadata().getName();
            if (!desired.equals(installedCrdsByName.get(name))) {
                install(desired, client);
                installedCrdsByName.put(name, desired);
            }
        }
    }

    /** Installs the CRDs of third-party kinds that the cluster lacks. */
    synchronized void installMissing(Collection<? extends Class<?>> kinds, KubernetesClient client) {
        for (CustomResourceDefinition desired : CrdGenerator.of(kinds)) {
            if (client.resource(desired).get() == null) {
                install(desired, client);
                installedCrdsByName.put(desired.getMetadata().getName(), desired);
            }
        }
    }

    private void install(CustomResourceDefinition desired, KubernetesClient client) {
        String name = desired.getMetadata().getName();
        Resource<CustomResourceDefinition> crdResource = client.resource(desired);
        CustomResourceDefinition existing = crdResource.get();
        if (existing == null) {
            createdNames.add(name);
        } else if (!isInstalledByTests(existing)) {
            CustomResourceDefinition merged = crdResource
                    .dryRun()
                    .forceConflicts()
                    .fieldManager(FIELD_MANAGER)
                    .serverSideApply();
            if (merged.getSpec().equals(existing.getSpec())) {
                return;
            }
            throw new IllegalStateException(
                    ("the cluster at %s has a CustomResourceDefinition %s that differs from what the application's"
                                    + " classes describe; update or delete it, because tests do not modify CRDs that they did not install")
                            .formatted(client.getMasterUrl(), name));
        }
        crdResource.forceConflicts().fieldManager(FIELD_MANAGER).serverSideApply();
        crdResource.waitUntilCondition(TestCrds::isEstablished, 10, TimeUnit.SECONDS);
    }

    /** Returns the installed kinds, as references without names. */
    synchronized List<ObjectRef> installedKinds() {
        return installedCrdsByName.values().stream().map(TestCrds::toKindRef).toList();
    }

    /** Returns the CRD's kind in its storage version, which is readable without a conversion webhook. */
    private static ObjectRef toKindRef(CustomResourceDefinition crd) {
        String version = crd.getSpec().getVersions().stream()
                .filter(CustomResourceDefinitionVersion::getStorage)
                .findFirst()
                .orElseThrow()
                .getName();
        return new ObjectRef(
                crd.getSpec().getGroup() + "/" + version,
                crd.getSpec().getNames().getKind(),
                null,
                "");
    }

    /** Whether the cluster has a CRD of this name that no test installed. */
    static boolean isPreexisting(String name, KubernetesClient client) {
        CustomResourceDefinition existing = client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName(name)
                .get();
        return existing != null && !isInstalledByTests(existing);
    }

    private static boolean isInstalledByTests(CustomResourceDefinition crd) {
        return crd.getMetadata().getManagedFields().stream()
                .anyMatch(entry -> FIELD_MANAGER.equals(entry.getManager()));
    }

    static boolean isEstablished(CustomResourceDefinition crd) {
        return crd != null
                && crd.getStatus() != null
                && crd.getStatus().getConditions() != null
                && crd.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals("Established")
                                && each.getStatus().equals("True"));
    }

    /** Deletes the CRDs that the tests installed, except those that are now in use. */
    synchronized void uninstall(KubernetesClient client) {
        installedCrdsByName.forEach((name, crd) -> {
            if (createdNames.contains(name) && isUnused(toKindRef(crd), client)) {
                client.resource(crd).delete();
            } else if (crd.getSpec().getVersions().size() > 1 && !isPreexisting(name, client)) {
                LOG.warn(
                        "The CRD {} stays in the cluster. A conversion webhook that the tests registered for it has stopped",
                        name);
            }
        });
        createdNames.clear();
        installedCrdsByName.clear();
    }

    private static boolean isUnused(ObjectRef kind, KubernetesClient client) {
        return client.genericKubernetesResources(kind.apiVersion(), kind.kind())
                .inAnyNamespace()
                .list()
                .getItems()
                .isEmpty();
    }
}
