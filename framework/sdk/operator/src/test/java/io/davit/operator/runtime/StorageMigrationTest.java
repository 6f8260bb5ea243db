package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageMigrationTest {

    private static final List<String> PATCHED_OBJECTS = new CopyOnWriteArrayList<>();
    private static final AtomicBoolean DENY_PATCHES = new AtomicBoolean(true);

    static class PatchRecordingInterceptor implements Interceptor {
        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            if (request.method().equals("PATCH")) {
                String name = Path.of(request.uri().getPath()).getFileName().toString();
                if (name.equals("a") && DENY_PATCHES.get()) {
                    builder.setHeader("Impersonate-User", "nobody");
                }
                PATCHED_OBJECTS.add(name);
            }
        }
    }

    @Test
    void trimsStoredVersionsOnlyAfterEveryObjectWasRewritten() {
        try (TestServer server = new TestServer()) {
            server.installCrds(Item.class);
            for (String name : List.of("a", "b")) {
                Item item = new Item();
                item.getMetadata().setName(name);
                item.addFinalizer("example.com/old");
                server.client().resource(item).create();
            }
            var crd = server.client().resources(CustomResourceDefinition.class).withName("items.example.com");
            crd.edit(edited -> {
                var versions = edited.getSpec().getVersions();
                versions.add(versions.getFirst().edit().withName("v2").build());
                versions.getFirst().setStorage(false);
                return edited;
            });
            var second = server.client().resources(Item.class).withName("b");
            var dependent = server.client()
                    .resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withName("dependent")
                            .addNewOwnerReference()
                            .withApiVersion("example.com/v1")
                            .withKind("Item")
                            .withName("b")
                            .withUid(second.require().getMetadata().getUid())
                            .endOwnerReference()
                            .endMetadata()
                            .build());
            dependent.create();
            String before = second.require().getMetadata().getResourceVersion();

            try (var application = server.startApplication(
                    List.of(PatchRecordingInterceptor.class),
                    "davit.operator.storage-migration.crds=items.example.com")) {
                Operators operators = application.getBean(Operators.class);
                TestServer.await("a retry", () -> {
                    operators.advanceClock(Duration.ofSeconds(10));
                    return Collections.frequency(PATCHED_OBJECTS, "b") > 1;
                });
                assertThat(crd.require().getStatus().getStoredVersions()).containsExactly("v1", "v2");
                assertThat(second.require().getMetadata().getResourceVersion()).isNotEqualTo(before);

                DENY_PATCHES.set(false);
                TestServer.await("the migration", () -> {
                    operators.advanceClock(Duration.ofMinutes(1));
                    return crd.require().getStatus().getStoredVersions().equals(List.of("v2"));
                });
                assertThat(dependent.require().getMetadata().getOwnerReferences())
                        .extracting(OwnerReference::getApiVersion)
                        .containsExactly("example.com/v2");
                assertThat(second.require().getMetadata().getManagedFields())
                        .singleElement()
                        .satisfies(entry -> {
                            assertThat(entry.getApiVersion()).isEqualTo("example.com/v2");
                            assertThat(entry.getFieldsV1().toString()).contains("example.com/old");
                        });
            }
        }
    }

    @Test
    void repairsEachWatchedNamespaceAfterAVersionWasRemoved(@TempDir Path classes) throws IOException {
        Files.writeString(
                Files.createDirectories(classes.resolve("META-INF/davit")).resolve("reconciled-resources.txt"),
                "example.org v2 notes Note Namespaced v1 v2\n");
        ClassLoader original = Thread.currentThread().getContextClassLoader();
        try (TestServer server = new TestServer();
                var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, original)) {
            server.installCrds(OldNote.class, Note.class);
            for (String namespace : List.of("default", "kube-public", "kube-system")) {
                server.insert(
                        "/registry/example.org/notes/" + namespace + "/a",
                        """
                        {"apiVersion": "example.org/v1", "kind": "Note", "metadata": {
                          "name": "a", "namespace": "%s", "uid": "1", "generation": 1, "labels": {"team": "a"},
                          "ownerReferences": [{"apiVersion": "example.org/v1", "kind": "Note", "name": "b", "uid": "2"}],
                          "managedFields": [{"manager": "gitops", "operation": "Apply", "apiVersion": "example.org/v1beta1",
                            "fieldsType": "FieldsV1", "fieldsV1": {"f:metadata": {"f:labels": {"f:team": {}}}}}]}}
                        """.formatted(namespace).replaceAll("\\s", "").getBytes(StandardCharsets.UTF_8));
            }
            Function<String, List<String>> versionsIn = namespace -> {
                var metadata = server.client()
                        .resources(Note.class)
                        .inNamespace(namespace)
                        .withName("a")
                        .require()
                        .getMetadata();
                assertThat(metadata.getManagedFields().getFirst().getManager()).isEqualTo("gitops");
                return List.of(
                        metadata.getManagedFields().getFirst().getApiVersion(),
                        metadata.getOwnerReferences().getFirst().getApiVersion());
            };

            Thread.currentThread().setContextClassLoader(loader);
            try (var application = server.startApplication(
                    List.of(),
                    "davit.operator.namespaces=default,kube-public",
                    "davit.operator.storage-migration.crds=notes.example.org")) {
                for (String namespace : List.of("default", "kube-public")) {
                    TestServer.await(
                            "the repair of " + namespace,
                            () -> versionsIn.apply(namespace).equals(List.of("example.org/v2", "example.org/v2")));
                }
                assertThat(application.getBean(Operators.class).startupError()).isEmpty();
            }
            assertThat(versionsIn.apply("kube-system")).containsExactly("example.org/v1beta1", "example.org/v1");
        } finally {
            Thread.currentThread().setContextClassLoader(original);
        }
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class OldNote extends CustomResource<OldNote.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(Integer size) {}
    }

    @Group("example.org")
    @Version(value = "v2", storage = false)
    @Kind("Note")
    public static class Note extends CustomResource<Note.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(Integer replicas) {}
    }

    @Test
    void doesNotMigrateVersionsThatDifferWithoutAConversionWebhook() {
        try (TestServer server = new TestServer()) {
            server.installCrds(OldNote.class, Note.class);
            OldNote note = new OldNote();
            note.getMetadata().setName("a");
            note.setSpec(new OldNote.Spec(5));
            String written =
                    server.client().resource(note).create().getMetadata().getResourceVersion();
            var crd = server.client().resources(CustomResourceDefinition.class).withName("notes.example.org");
            crd.edit(edited -> {
                edited.getSpec().getVersions().forEach(version -> version.setStorage(!version.getStorage()));
                return edited;
            });

            try (var application =
                    server.startApplication(List.of(), "davit.operator.storage-migration.crds=notes.example.org")) {
                Operators operators = application.getBean(Operators.class);
                TestServer.await("the error", () -> operators.startupError().isPresent());
                assertThat(operators.startupError().orElseThrow()).contains("no conversion webhook for spec.size");
            }

            assertThat(crd.require().getStatus().getStoredVersions()).containsExactly("v1", "v2");
            assertThat(server.client().resource(note).require().getMetadata().getResourceVersion())
                    .isEqualTo(written);
        }
    }
}
