package io.davit.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.operator.Admission;
import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.Defaults;
import io.davit.operator.External;
import io.davit.operator.FieldConversion;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.davit.operator.Webhook;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Starts new releases against objects that an earlier one has left. */
@Tag("slow")
class ExistingObjectsTest {
    private static final List<Boolean> CLEANUPS = new CopyOnWriteArrayList<>();

    private final ApiServer server = new ApiServer();
    private final KubernetesClient client = server.client();

    @AfterEach
    void stopServer() {
        server.close();
    }

    private ConfigurableApplicationContext start(Class<?>... beans) {
        return GeneratedInstallation.of(
                        server, "operators", beans[0].getSimpleName().toLowerCase(Locale.ROOT), beans)
                .start();
    }

    @Webhook(name = "mesh", failurePolicy = Webhook.FailurePolicy.Fail)
    static class Mesh {
        @Check
        void tagged(Pod pod) {
            if (!pod.getSpec().getContainers().getFirst().getImage().contains(":")) {
                throw new Stalled("NoTag", "no tag");
            }
        }

        @Check
        void labels(Pod pod, Admission<Pod> admission) {
            if (pod.getMetadata().getLabels().containsKey("forbidden")) {
                throw new Stalled("Label", "forbidden label");
            }
            if (pod.getMetadata().getName().equals("janes")
                    && !admission.user().getUsername().equals("jane")) {
                throw new Stalled("User", "only for Jane");
            }
        }

        @Defaults
        Pod inject(Pod pod) {
            return pod.getSpec().getContainers().size() > 1
                    ? pod
                    : pod.edit()
                            .editMetadata()
                            .addToLabels("injected", "true")
                            .endMetadata()
                            .editSpec()
                            .addNewContainer()
                            .withName("proxy")
                            .withImage("proxy:1")
                            .endContainer()
                            .endSpec()
                            .build();
        }

        @Defaults
        Disk.Spec zone(Disk disk) {
            return new Disk.Spec(disk.getSpec().size(), "east", "fast");
        }
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Disk")
    public static class Disk extends CustomResource<Disk.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        @ValidationRule("has(self.zone) == has(oldSelf.zone)")
        public record Spec(
                int size, @Nullable String zone, @Nullable String tier) {}
    }

    private Resource<Pod> createPod(String name, String image) {
        client.resource(new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withName("default")
                        .endMetadata()
                        .build())
                .serverSideApply();
        client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withFinalizers("example.org/tracking")
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("app")
                        .withImage(image)
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
        return client.pods().withName(name);
    }

    private static <T> T merge(Resource<T> object, String patch) {
        return object.patch(PatchContext.of(PatchType.JSON_MERGE), patch.replace('\'', '"'));
    }

    private static Pod setImage(Resource<Pod> pod, String image) {
        return pod.edit(each -> each.edit()
                .editSpec()
                .editFirstContainer()
                .withImage(image)
                .endContainer()
                .endSpec()
                .build());
    }

    @Test
    void aNewWebhookRejectsOnlyNewViolationsAndMutatesOnlyMutableFields() {
        server.installCrds(Disk.class);
        Disk disk = new Disk();
        disk.getMetadata().setName("old");
        disk.setSpec(new Disk.Spec(1, null, null));
        client.resource(disk).create();
        Resource<Pod> old = createPod("old", "app");
        Resource<Pod> janes = createPod("janes", "app:1");
        try (var release = start(Mesh.class)) {
            assertThatThrownBy(() -> createPod("new", "app")).hasMessageContaining("no tag");
            assertThat(createPod("new", "app:1").require().getSpec().getContainers())
                    .hasSize(2);

            assertThat(merge(old, "{'metadata': {'finalizers': null}}").getFinalizers())
                    .isEmpty();
            assertThatThrownBy(() -> merge(old, "{'metadata': {'labels': {'forbidden': ''}}}"))
                    .hasMessageContaining("forbidden label");
            assertThatThrownBy(() -> merge(janes, "{'metadata': {'finalizers': null}}"))
                    .hasMessageContaining("only for Jane");
            assertThatThrownBy(() -> setImage(old, "other")).hasMessageContaining("no tag");
            Pod corrected = setImage(old, "app:2");
            assertThat(corrected.getSpec().getContainers()).hasSize(1);
            assertThat(corrected.getMetadata().getLabels()).isEmpty();

            assertThat(merge(client.resource(disk), "{'metadata': {'labels': {'a': 'b'}}}")
                            .getSpec())
                    .isEqualTo(disk.getSpec());
            assertThat(merge(client.resource(disk), "{'spec': {'size': 2}}").getSpec())
                    .isEqualTo(new Disk.Spec(2, null, "fast"));
        }
    }

    @Webhook(
            name = "protection",
            operations = Admission.Operation.DELETE,
            objectSelector = "protected=true",
            namespaceSelector = "stage=production")
    static class Protection {
        @Check
        void keep(ConfigMap map) {
            throw new Stalled("Protected", "remove the label 'protected' first");
        }
    }

    @Test
    void aWebhookChoosesItsOperationsObjectsAndNamespaces() {
        server.createNamespaceIfAbsent("shop");
        merge(client.namespaces().withName("shop"), "{'metadata': {'labels': {'stage': 'production'}}}");
        ConfigMap map = new ConfigMapBuilder()
                .withNewMetadata()
                .withName("a")
                .addToLabels("protected", "true")
                .endMetadata()
                .build();
        try (var release = start(Protection.class)) {
            Resource<ConfigMap> production = client.resource(map).inNamespace("shop");
            production.create();
            client.resource(map).create();

            assertThat(client.resource(map).delete()).hasSize(1);
            assertThatThrownBy(production::delete).hasMessageContaining("remove the label");
            merge(production, "{'metadata': {'labels': null}}");
            assertThat(production.delete()).hasSize(1);
        }
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class OldNote extends CustomResource<OldNote.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(String limit, boolean retain) {}
    }

    @Group("example.org")
    @Version(value = "v2", storage = false)
    @Kind("Note")
    public static class Note extends CustomResource<Note.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(int limit, boolean keepData) {}
    }

    static class Versions {
        @Bean
        FieldConversion<OldNote, Note> conversion() {
            return FieldConversion.between(OldNote.class, Note.class)
                    .rename("spec.retain", "spec.keepData")
                    .convert("spec.limit", (String text) -> Integer.valueOf(text), Object::toString);
        }
    }

    @Operator
    static class OldNotes {
        @Check
        void limit(OldNote note) {}

        @External
        void topic(OldNote note) {}

        @Cleanup
        void drop(OldNote note) {}
    }

    @Operator
    static class Notes {
        @Check
        void limit(Note note) {
            if (note.getSpec().limit() > 3) {
                throw new Stalled("TooHigh", "spec.limit: too high");
            }
        }

        @External
        void topic(Note note) {}

        @Cleanup
        void drop(Note note) {
            CLEANUPS.add(note.getSpec().keepData());
        }
    }

    private Resource<OldNote> createNote(String name, String limit) {
        OldNote note = new OldNote();
        note.getMetadata().setName(name);
        note.setSpec(new OldNote.Spec(limit, true));
        client.resource(note).create();
        return client.resources(OldNote.class).withName(name);
    }

    private void awaitText(String path, String text) {
        Await.atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(client.raw("/apis/example.org/v1/namespaces/default/" + path))
                        .contains(text));
    }

    @Test
    void aCleanupReceivesTheLastAcceptedSpecInItsOwnVersion() {
        CLEANUPS.clear();
        server.installCrds(OldNote.class, Note.class);
        Resource<OldNote> rejected = createNote("rejected", "9");
        try (var release = start(OldNotes.class)) {
            awaitText("notes/rejected", "\"Ready\"");
        }
        createNote("unconvertible", "many");

        start(Versions.class).close(); // enables webhook conversion in the CRD, as a chart does
        try (var release = start(Versions.class, Notes.class)) {
            awaitText("notes/rejected", "TooHigh");
            awaitText("notes/unconvertible", "spec.limit: cannot be converted from v1 to v2");
            assertThatThrownBy(() -> createNote("new", "many")).hasMessageContaining("cannot be converted");
        }
        // The last release has no conversion, so it depends on the copy that the previous one has converted.
        try (var webhook = start(Versions.class);
                var release = GeneratedInstallation.of(server, "operators", "notes", Notes.class, Versions.class)
                        .withBeans(Notes.class)
                        .start()) {
            rejected.delete();
            Await.atMost(Duration.ofSeconds(60)).until(() -> rejected.get() == null);
            assertThat(CLEANUPS).containsOnly(true);
        }
    }

    enum Phase {
        Active
    }

    record State(Phase phase, @Nullable String id) {}

    record LaterState(String phase, String id) {}

    @Group("example.org")
    @Version("v1")
    @Kind("Lamp")
    public static class Lamp extends CustomResource<Lamp.Spec, State> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(String color) {}
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Lamp")
    public static class LaterLamp extends CustomResource<LaterLamp.Spec, LaterState> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(String color) {}
    }

    @Operator
    static class Lamps {
        @Reported
        State status(Lamp lamp) {
            return new State(Phase.Active, lamp.getStatus().id());
        }
    }

    @Test
    void aRolledBackOperatorReplacesAStatusValueThatItCannotRead() {
        server.installCrds(LaterLamp.class);
        LaterLamp lamp = new LaterLamp();
        lamp.getMetadata().setName("a");
        lamp = client.resource(lamp).create();
        lamp.setStatus(new LaterState("Idle", "7"));
        assertThat(client.resource(lamp).updateStatus().getStatus().phase()).isEqualTo("Idle");
        server.installCrds(Lamp.class);

        try (var release = start(Lamps.class)) {
            awaitText("lamps/a", "Active");
            assertThat(client.resource(lamp).require().getStatus()).isEqualTo(new LaterState("Active", "7"));
        }
    }
}
