package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** Objects that the API server accepts and their class rejects. */
class UnreadableObjectsTest {

    /** A constructor's checks are not part of the schema. */
    public record Word(String text) {
        public Word {
            if (text.contains(" ")) {
                throw new IllegalArgumentException("it has a space");
            }
        }
    }

    public record Spec(
            @Nullable Word word,
            @Nullable Word other,
            @Nullable String source) {}

    public record Status(@Nullable Word word) {}

    @Group("example.com")
    @Version("v1")
    public static class Note extends CustomResource<Spec, Status> implements Namespaced {}

    @Group("example.com")
    @Version("v1")
    public static class Source extends CustomResource<Spec, Void> implements Namespaced {}

    @Group("example.com")
    @Version("v1")
    public static class Copy extends CustomResource<Spec, Void> implements Namespaced {}

    @Operator
    static class Notes {

        @Related
        Optional<Ref<Source>> source(Note note) {
            return Optional.ofNullable(note.getSpec().source()).map(Ref::to);
        }

        @Desired
        ConfigMap card(Note note, Optional<Source> source) {
            return new ConfigMapBuilder()
                    .addToData("source", source.isPresent() ? "present" : "absent")
                    .build();
        }

        @Desired(awaited = false)
        Copy copy(Note note) {
            Copy copy = new Copy();
            copy.setSpec(new Spec(note.getSpec().word(), null, null));
            return copy;
        }

        @Cleanup
        void cleanUp(Note note) {
            CLEANED_UP_NAMES.add(note.getMetadata().getName());
        }
    }

    static class SourceController implements Controller {

        @Override
        public String name() {
            return "sources";
        }

        @Override
        public Reconciler start(Cluster cluster) {
            var sources = cluster.watch(Source.class);
            cluster.indexed(
                    Source.class,
                    "word",
                    source -> List.of(Optional.ofNullable(source.getSpec().word())
                            .orElseThrow()
                            .text()));
            return key -> {
                try {
                    OBSERVED_STATES.put(key.name(), sources.get(key).isPresent() ? "present" : "absent");
                } catch (KubernetesClientException e) {
                    OBSERVED_STATES.put(key.name(), e.getStatus().getReason());
                }
                return Result.done();
            };
        }
    }

    @Group("example.com")
    @Version("v1")
    public static class Memo extends CustomResource<Spec, Void> implements Namespaced {}

    static class MemoReconciler implements Reconciler<Memo> {

        @Override
        public UpdateControl<Memo> reconcile(Memo memo, Context<Memo> context) {
            OBSERVED_STATES.put(memo.getMetadata().getName(), "reconciled");
            return UpdateControl.noUpdate();
        }
    }

    private static final String READABLE_SPEC = "{\"word\": {\"text\": \"a\"}}";
    private static final String UNREADABLE_SPEC = "{\"word\": {\"text\": \"a b\"}}";
    private static final List<String> CLEANED_UP_NAMES = new CopyOnWriteArrayList<>();
    private static final Map<String, String> OBSERVED_STATES = new ConcurrentHashMap<>();
    private static final KubernetesJson KUBERNETES_JSON = new KubernetesJson();

    private static TestServer server;
    private static ClusterClient api;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void start() throws IOException {
        server = new TestServer();
        server.installCrds(Note.class, Source.class, Copy.class, Memo.class);
        api = ClusterClient.of(server.client(), Duration.ofSeconds(30));
        apply(Note.class, "early", UNREADABLE_SPEC);
        apply(Source.class, "early", UNREADABLE_SPEC);
        apply(Memo.class, "listed-memo", UNREADABLE_SPEC);
        application = server.startApplication(List.of(Notes.class, SourceController.class, MemoReconciler.class));
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    @Test
    void stallsOnlyUnreadableResourceAtStartup() throws Exception {
        apply(Note.class, "neighbor", READABLE_SPEC);

        awaitCondition("neighbor", "Ready", "");
        awaitCondition("early", "Stalled", "Note default/early cannot be read: spec.word is not valid: it has a space");
        assertThat(readJson(Note.class, "early").at("/metadata/finalizers")).isEmpty();
    }

    @Test
    void passesOnlyReadableResourcesToJosdkReconciler() throws Exception {
        apply(Memo.class, "watched-memo", UNREADABLE_SPEC);
        apply(Memo.class, "good-memo", READABLE_SPEC);

        TestServer.await("the neighbor", () -> OBSERVED_STATES.containsKey("good-memo"));
        for (String name : List.of("listed-memo", "watched-memo")) {
            String message = "Memo default/" + name + " cannot be read: spec.word is not valid: it has a space";
            TestServer.await(
                    "an Event",
                    () -> server.client().v1().events().list().getItems().stream()
                            .anyMatch(event -> event.getMessage().equals(message)));
            assertThat(OBSERVED_STATES).doesNotContainKey(name);

            apply(Memo.class, name, READABLE_SPEC);

            TestServer.await("the recovery", () -> OBSERVED_STATES.containsKey(name));
        }
    }

    @Test
    void preservesDependentsWhileResourceIsUnreadable() throws Exception {
        apply(Note.class, "changed", READABLE_SPEC);
        awaitCondition("changed", "Ready", "");
        JsonNode card = readJson(ConfigMap.class, "changed");

        apply(Note.class, "changed", UNREADABLE_SPEC);
        awaitCondition("changed", "Stalled", "spec.word");
        apply(Note.class, "changed", READABLE_SPEC);

        awaitCondition("changed", "Ready", "");
        assertThat(readJson(ConfigMap.class, "changed")).isNotEmpty().isEqualTo(card);
    }

    @Test
    void preservesUnreadableStatus() throws Exception {
        apply(Note.class, "status", READABLE_SPEC);
        awaitCondition("status", "Ready", "");

        mergePatch(objectPath(Note.class, "status") + "/status", "{\"status\": " + UNREADABLE_SPEC + "}");

        awaitCondition("status", "Stalled", "status.word");
        assertThat(readJson(Note.class, "status").at("/status/word/text").asText())
                .isEqualTo("a b");
    }

    @Test
    void cleanupWaitsUntilTheResourceIsReadable() throws Exception {
        apply(Note.class, "deleted", READABLE_SPEC);
        awaitCondition("deleted", "Ready", "");
        apply(Note.class, "deleted", UNREADABLE_SPEC);
        api.send("DELETE", objectPath(Note.class, "deleted"), "application/json", null);

        awaitCondition("deleted", "Stalled", "cleanUp: Note default/deleted cannot be read");
        assertThat(CLEANED_UP_NAMES).doesNotContain("deleted");
        apply(Note.class, "deleted", READABLE_SPEC);

        TestServer.await("the deletion", () -> readJson(Note.class, "deleted").isMissingNode());
        assertThat(CLEANED_UP_NAMES).contains("deleted");
    }

    @Test
    void doesNotTreatUnreadableRelatedObjectAsAbsent() throws Exception {
        apply(Source.class, "odd", UNREADABLE_SPEC);
        apply(Note.class, "reader", "{\"source\": \"odd\"}");

        awaitCondition("reader", "Stalled", "Source default/odd cannot be read: spec.word");
        assertThat(readJson(ConfigMap.class, "reader").isMissingNode()).isTrue();
        apply(Source.class, "odd", READABLE_SPEC);

        awaitCondition("reader", "Ready", "");
        assertThat(readJson(ConfigMap.class, "reader").at("/data/source").asText())
                .isEqualTo("present");
    }

    @Test
    void repairsUnreadableFieldsOnlyIfItOwnsThem() throws Exception {
        apply(Note.class, "owner", READABLE_SPEC);
        awaitCondition("owner", "Ready", "");
        String uid = readJson(Copy.class, "owner").at("/metadata/uid").asText();

        mergePatch(objectPath(Copy.class, "owner"), "{\"spec\": " + UNREADABLE_SPEC + "}");
        TestServer.await(
                "the repair",
                () -> readJson(Copy.class, "owner")
                        .at("/spec/word/text")
                        .asText()
                        .equals("a"));
        mergePatch(objectPath(Copy.class, "owner"), "{\"spec\": {\"other\": {\"text\": \"a b\"}}}");

        awaitCondition("owner", "Stalled", "Copy default/owner cannot be read: spec.other");
        assertThat(readJson(Copy.class, "owner").at("/metadata/uid").asText()).isEqualTo(uid);
    }

    @Test
    void notifiesControllerOfUnreadableObjectAndItsDeletion() throws Exception {
        apply(Source.class, "late", READABLE_SPEC);
        TestServer.await("both", () -> OBSERVED_STATES.containsKey("early") && OBSERVED_STATES.containsKey("late"));
        assertThat(OBSERVED_STATES).containsEntry("early", "Unreadable").containsEntry("late", "present");

        api.send("DELETE", objectPath(Source.class, "early"), "application/json", null);

        TestServer.await("the deletion", () -> "absent".equals(OBSERVED_STATES.get("early")));
    }

    private static String objectPath(Class<? extends HasMetadata> type, String name) {
        return Kind.of(type).path("default", name);
    }

    private static void apply(Class<? extends HasMetadata> type, String name, String spec) throws IOException {
        String object = """
                {"apiVersion": "example.com/v1", "kind": "%s", "metadata": {"name": "%s"}, "spec": %s}""".formatted(type.getSimpleName(), name, spec);
        api.send(
                "PATCH",
                objectPath(type, name) + "?fieldManager=test",
                "application/apply-patch+yaml",
                KUBERNETES_JSON.mapper().readTree(object));
    }

    private static void mergePatch(String path, String patch) throws IOException {
        api.send(
                "PATCH",
                path,
                "application/merge-patch+json",
                KUBERNETES_JSON.mapper().readTree(patch));
    }

    private static JsonNode readJson(Class<? extends HasMetadata> type, String name) {
        try {
            return api.read(objectPath(type, name), JsonNode.class);
        } catch (KubernetesClientException e) {
            assertThat(e.getCode()).isEqualTo(404);
            return MissingNode.getInstance();
        }
    }

    private static void awaitCondition(String note, String type, String message) throws InterruptedException {
        TestServer.await(
                note + " is " + type + ": " + message,
                () -> readJson(Note.class, note)
                        .at("/status/conditions")
                        .valueStream()
                        .anyMatch(each -> each.path("type").asText().equals(type)
                                && each.path("status").asText().equals("True")
                                && each.path("message").asText().contains(message)));
    }
}
