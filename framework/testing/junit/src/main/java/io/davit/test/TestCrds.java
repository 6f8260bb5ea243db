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

    private final Map<String, CustomResourceDefinition> installed = new HashMap<>();
    private final Set<String> createdNames = new HashSet<>();

    /**
     * Installs the CRDs of these kinds, or updates those from an earlier test run.
     *
     * @throws IllegalStateException if a different CRD was installed by someone else, since others may depend on it
     */
    synchronized void install(Collection<? extends Class<?>> kinds, KubernetesClient client) {
        for (CustomResourceDefinition desired : CrdGenerator.of(kinds)) {
            String name = desired.getMetadata().getName();
            if (!desired.equals(installed.get(name))) {
                install(desired, client);
                installed.put(name, desired);
            }
        }
    }

    /** Installs the CRDs of third-party kinds that the cluster lacks. */
    synchronized void installMissing(Collection<? extends Class<?>> kinds, KubernetesClient client) {
        for (CustomResourceDefinition desired : CrdGenerator.of(kinds)) {
            if (client.resource(desired).get() == null) {
                install(desired, client);
                installed.put(desired.getMetadata().getName(), desired);
            }
        }
    }

    private void install(CustomResourceDefinition desired, KubernetesClient client) {
        String name = desired.getMetadata().getName();
        Resource<CustomResourceDefinition> definition = client.resource(desired);
        CustomResourceDefinition existing = definition.get();
        if (existing == null) {
            createdNames.add(name);
        } else if (!isInstalledByTests(existing)) {
            CustomResourceDefinition merged = definition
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
        definition.forceConflicts().fieldManager(FIELD_MANAGER).serverSideApply();
        definition.waitUntilCondition(TestCrds::isEstablished, 10, TimeUnit.SECONDS);
    }

    /** Returns the installed kinds, as references without names. */
    synchronized List<ObjectRef> kinds() {
        return installed.values().stream().map(TestCrds::toKindRef).toList();
    }

    /** Returns the CRD's kind in its storage version, which is readable without a conversion webhook. */
    private static ObjectRef toKindRef(CustomResourceDefinition definition) {
        String version = definition.getSpec().getVersions().stream()
                .filter(CustomResourceDefinitionVersion::getStorage)
                .findFirst()
                .orElseThrow()
                .getName();
        return new ObjectRef(
                definition.getSpec().getGroup() + "/" + version,
                definition.getSpec().getNames().getKind(),
                null,
                "");
    }

    /** Whether the cluster has a CRD of this name that no test installed. */
    static boolean isForeign(String name, KubernetesClient client) {
        CustomResourceDefinition existing = client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName(name)
                .get();
        return existing != null && !isInstalledByTests(existing);
    }

    private static boolean isInstalledByTests(CustomResourceDefinition definition) {
        return definition.getMetadata().getManagedFields().stream()
                .anyMatch(entry -> FIELD_MANAGER.equals(entry.getManager()));
    }

    static boolean isEstablished(CustomResourceDefinition definition) {
        return definition != null
                && definition.getStatus() != null
                && definition.getStatus().getConditions() != null
                && definition.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals("Established")
                                && each.getStatus().equals("True"));
    }

    /** Deletes the CRDs that the tests installed, except those that are now in use. */
    synchronized void uninstall(KubernetesClient client) {
        installed.forEach((name, definition) -> {
            if (createdNames.contains(name) && isUnused(toKindRef(definition), client)) {
                client.resource(definition).delete();
            } else if (definition.getSpec().getVersions().size() > 1 && !isForeign(name, client)) {
                LOG.warn(
                        "The CRD {} stays in the cluster. A conversion webhook that the tests registered for it has stopped",
                        name);
            }
        });
        createdNames.clear();
        installed.clear();
    }

    private static boolean isUnused(ObjectRef kind, KubernetesClient client) {
        return client.genericKubernetesResources(kind.apiVersion(), kind.kind())
                .inAnyNamespace()
                .list()
                .getItems()
                .isEmpty();
    }
}
