package io.davit.e2e.versions;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;

/** Two clients of the same resources: one applies the spec in one version, and one a label in the other version. */
final class CronJobClients {
    private static final int EDITED_RESOURCES = 6;

    private final KubernetesClient client;
    private final Random random;
    private final Map<String, CronJobManifest> applied = new TreeMap<>();

    CronJobClients(KubernetesClient client, long seed) {
        this.client = client;
        this.random = new Random(seed);
    }

    NonNamespaceOperation<GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            resources(String version) {
        return client.genericKubernetesResources(new ResourceDefinitionContext.Builder()
                        .withGroup("batch.example.com")
                        .withVersion(version)
                        .withKind("CronJob")
                        .withPlural("cronjobs")
                        .withNamespaced(true)
                        .build())
                .inNamespace("default");
    }

    CronJobManifest newManifest(String name, String version) {
        return CronJobManifest.random(name, version, random);
    }

    void apply(CronJobManifest manifest) {
        GenericKubernetesResource object = emptyObject(manifest.name(), manifest.version());
        object.setAdditionalProperty("spec", manifest.spec());
        resources(manifest.version()).resource(object).fieldManager("owner").serverSideApply();
        CronJobManifest previous = applied.put(manifest.name(), manifest);
        assertThat(resources(manifest.version())
                        .withName(manifest.name())
                        .require()
                        .<Map<String, Object>>get("spec"))
                .as("the spec after %s", previous)
                .isEqualTo(manifest.specWithDefaults());
    }

    /** Changes a manifest, and sometimes moves it to another version. */
    void editOne(List<String> versions) {
        String name = "edited-" + random.nextInt(EDITED_RESOURCES);
        if (!applied.containsKey(name) || versions.contains(applied.get(name).version())) {
            apply(newManifest(name, versions.get(random.nextInt(versions.size()))));
        }
    }

    void applyUnchanged(List<String> versions) {
        List.copyOf(applied.values()).stream()
                .filter(each -> versions.contains(each.version()))
                .forEach(this::apply);
    }

    void labelAll(List<String> versions) {
        for (CronJobManifest manifest : applied.values()) {
            String version = manifest.version().equals(versions.getFirst()) ? versions.getLast() : versions.getFirst();
            GenericKubernetesResource object = emptyObject(manifest.name(), version);
            object.getMetadata().setLabels(Map.of("round", Integer.toString(random.nextInt(1000))));
            resources(version).resource(object).fieldManager("platform").serverSideApply();
        }
    }

    /** Lists each version, and compares it with the manifests. */
    void verify(List<String> versions) {
        for (String version : versions) {
            List<GenericKubernetesResource> listed = resources(version).list().getItems();
            assertThat(listed).hasSameSizeAs(applied.values());
            for (GenericKubernetesResource object : listed) {
                CronJobManifest manifest =
                        Objects.requireNonNull(applied.get(object.getMetadata().getName()));
                Map<String, Object> expected = manifest.specWithDefaults();
                var spec = assertThat(object.<Map<String, Object>>get("spec")).as("%s in %s", manifest.name(), version);
                if (version.equals(manifest.version())) {
                    spec.isEqualTo(expected);
                } else {
                    spec.containsEntry("jobTemplate", expected.get("jobTemplate"))
                            .containsEntry(
                                    CronJobManifest.delayField(version),
                                    expected.get(CronJobManifest.delayField(manifest.version())));
                }
            }
        }
    }

    private static GenericKubernetesResource emptyObject(String name, String version) {
        return new GenericKubernetesResourceBuilder()
                .withApiVersion("batch.example.com/" + version)
                .withKind("CronJob")
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .build();
    }
}
