package io.davit.generator.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.TestServer;
import io.davit.generator.change.BreakingChanges;
import io.davit.operator.ControllerFor;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The CRD of a kind whose status belongs to a {@code Reconciler}, or to an operator without the standard conditions. */
class OwnStatusTest {

    record Note(
            @Required String type,
            String status,
            String reason,
            @Required String severity) {}

    @Group("example.com")
    @Version("v1")
    static class Lamp extends CustomResource<Void, Lamp.Status> implements Namespaced {
        record Status(List<Note> conditions) {}
    }

    static class LampReconciler implements Reconciler<Lamp> {
        @Override
        public UpdateControl<Lamp> reconcile(Lamp lamp, Context<Lamp> context) {
            return UpdateControl.noUpdate();
        }
    }

    @Operator
    static class Lamps {
        @Desired
        ConfigMap card(Lamp lamp) {
            return new ConfigMap();
        }
    }

    @Operator(standardConditions = false)
    static class QuietLamps {
        @Desired
        ConfigMap card(Lamp lamp) {
            return new ConfigMap();
        }
    }

    @ControllerFor(Lamp.class)
    static class LampController {}

    @Test
    void hasAReadyColumnUnlessEveryControllerOwnsItsStatus() {
        assertThat(columns(QuietLamps.class)).containsExactly("Age");
        assertThat(columns(QuietLamps.class, LampReconciler.class)).containsExactly("Age");
        assertThat(columns(Lamp.class, LampReconciler.class)).containsExactly("Age");
        assertThat(columns(Lamp.class)).containsExactly("Ready", "Age");
        assertThat(columns(LampController.class)).containsExactly("Ready", "Age");
        assertThat(columns(LampReconciler.class, Lamps.class)).containsExactly("Ready", "Age");
    }

    private static List<String> columns(Class<?>... classes) {
        return CrdGenerator.of(List.of(classes))
                .getFirst()
                .getSpec()
                .getVersions()
                .getFirst()
                .getAdditionalPrinterColumns()
                .stream()
                .map(CustomResourceColumnDefinition::getName)
                .toList();
    }

    @Test
    void keepsAStatusOfTheStandardSchemaAndAcceptsWhatTheClassesDescribe() {
        List<CustomResourceDefinition> standard = CrdGenerator.of(List.of(Lamp.class));
        List<CustomResourceDefinition> own = CrdGenerator.of(List.of(LampReconciler.class));
        assertThat(BreakingChanges.between(standard, own)).isEmpty();
        Map<String, Object> ready = Map.of(
                "type",
                "Ready",
                "status",
                "True",
                "reason",
                "Lit",
                "message",
                "on",
                "observedGeneration",
                1,
                "lastTransitionTime",
                "2026-01-01T00:00:00Z");
        Map<String, Object> stored = Map.of("observedGeneration", 1, "conditions", List.of(ready));
        Map<String, Object> warnings = Map.of(
                "conditions",
                List.of(Map.of("type", "Warning", "reason", "no bulb"), Map.of("type", "Warning", "severity", "low")));

        try (TestServer server = TestServer.start()) {
            server.installCrds(own);
            var lamps = server.client().genericKubernetesResources("example.com/v1", "Lamp");
            lamps.resource(new GenericKubernetesResourceBuilder()
                            .withApiVersion("example.com/v1")
                            .withKind("Lamp")
                            .withNewMetadata()
                            .withName("a")
                            .endMetadata()
                            .build())
                    .create();
            Resource<GenericKubernetesResource> lamp = lamps.withName("a");
            assertThat(writeStatus(lamp, warnings)).isEqualTo(warnings);
            assertThat(writeStatus(lamp, stored)).isEqualTo(stored);
        }
    }

    private static Object writeStatus(Resource<GenericKubernetesResource> lamp, Map<String, Object> status) {
        return lamp.editStatus(it -> {
                    it.setAdditionalProperty("status", status);
                    return it;
                })
                .get("status");
    }
}
